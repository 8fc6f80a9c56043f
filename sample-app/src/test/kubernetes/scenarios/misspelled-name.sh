# A ready pod whose property names no service reports the problem ready_name_wrong.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

reports_it() { http "$(pods .status.podIP)" /actuator/p2p/problems | grep ready_name_wrong; }

edit 's/value: barrel-p2p-ready$/value: barrel-p2p-raedy/'
first_rollout 1
await 300 reports_it || fail "the pod reports no problem"
note "the pod reports ready_name_wrong"
