# Both pods crash at their start because of a wrong setting. The rollout of the correction ends, with the default bootstrap timeout.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

replicas 2
set_variable SPRING_MAIN_BANNERMODE sideways
apply
await 240 crashing_are 2 || fail "the pods do not crash"

unset_variable SPRING_MAIN_BANNERMODE
apply
began=$SECONDS
await 540 ready_are 1 || fail "the corrected pod does not become ready"
note "the first corrected pod is ready after $((SECONDS - began)) s"
[ $((SECONDS - began)) -ge 360 ] || fail "it did not wait six minutes for the crashing pods"
write
rolls_out "the rest of the correction" 2
