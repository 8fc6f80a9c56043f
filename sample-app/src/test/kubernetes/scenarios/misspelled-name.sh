# A ready pod whose property names no service reports the problem ready_name_wrong, until the name is corrected.
# Variants: neither
. "$(dirname "$0")/../control-plane.sh"

reports_it() { http "$(pods .status.podIP)" /actuator/p2p/problems | grep ready_name_wrong; }

edit 's/barrel-p2p-ready }/barrel-p2p-raedy }/'
first_rollout 1
await 300 reports_it || fail "the pod reports no problem"

situation "the correction of a misspelled name"
repair
edit 's/barrel-p2p-raedy }/barrel-p2p-ready }/'
apply
await_rollout 1
! await 150 reports_it || fail "the problem remains"
nothing_is_lost
