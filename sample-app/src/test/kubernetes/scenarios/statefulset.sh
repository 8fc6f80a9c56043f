# The StatefulSet goes through a first rollout and a rolling update. Then a wrong setting reaches both pods, which crash. The
# rollout of the correction ends long before the bootstrap timeout, since the volumes have served before, and nothing is lost.
. "$(dirname "$0")/../control-plane.sh"
KIND=statefulset

first_rollout 2
rolling_update
rolls_out "the rolling update" 2

set_variable SPRING_MAIN_BANNERMODE sideways
apply
await 240 crashing_are 1 || fail "the updated pod does not crash"
check_writes "the stopped rollout"
# The controller would recreate the other pod with the old setting, so both get the wrong one by way of zero replicas.
k scale statefulset/barrel-p2p --replicas=0
await 120 only_ready_are 0 || fail "the pods do not stop"
apply
await 240 crashing_are 2 || fail "the pods do not crash"

unset_variable SPRING_MAIN_BANNERMODE
apply
rolls_out "the correction" 2 300
