# No pod serves, and the operator does what the problem too_few_peers advises. Each action ends the wait before the bootstrap timeout.
# Variants: neither
. "$(dirname "$0")/../control-plane.sh"

replicas 1
set_variable SPRING_MAIN_BANNERMODE sideways
apply
await 240 crashing_are 1 || fail "the pod does not crash"
unset_variable SPRING_MAIN_BANNERMODE
apply
await_advice "scale to 0"
scale 0
await 120 only_ready_are 0 || fail "the pods do not stop"
scale 1
await_rollout 1 240
nothing_is_lost

dead=$(pods .metadata.name)
touch "down/$(pods .spec.nodeName)"
await_advice "with --force"
must delete pod --force "$dead"
await_rollout 1 150
only_the_third_choice_may_lose_data
