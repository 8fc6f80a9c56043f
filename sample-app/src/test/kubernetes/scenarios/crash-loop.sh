# All pods crash at their start because of a wrong setting. The rollout of the correction completes, with the default timeouts.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

crash_and_correct() {
    set_variable SPRING_MAIN_BANNERMODE sideways
    apply
    await 240 crashing_are 2 || fail "the pods do not crash"
    situation "$1"
    unset_variable SPRING_MAIN_BANNERMODE
    image_tag "$2"
    apply
    await 540 is_serving || fail "no corrected pod becomes ready"
    await_rollout 2
    nothing_is_lost
}

replicas 2
crash_and_correct "the correction of a first rollout that crashes" v2

[ $CHOICE != neither ] || exit 0
scale 0
await 120 only_ready_are 0 || fail "the pods do not stop"
# Otherwise a Deployment would scale up its old ReplicaSet.
must delete "$WORKLOAD"
crash_and_correct "the correction of a crash loop of all pods, with data" v3
