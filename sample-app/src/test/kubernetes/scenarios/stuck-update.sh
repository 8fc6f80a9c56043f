# An update hangs in ImagePullBackOff, and the old pod's JVM restarts. That pod serves again with its data. It restarts once more,
# and the right image is rolled out before it is ready. A Deployment then deletes it, whatever maxUnavailable says.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

first_rollout $FEWEST
image_tag missing
apply
await 120 count_is 1 'select(.status.containerStatuses[0].state.waiting.reason == "ImagePullBackOff")' || fail "the update does not hang"
# The caches of DNS expire, so that the old pod sees the address of the new one.
sleep 35

situation "a restart beside a stuck update"
kill_ready_jvms
await 300 ready_are 1 || fail "the old pod does not serve again"
nothing_is_lost

situation "the right image while the old pod is unready"
kill_ready_jvms
# With a database, the pod is ready too soon after it is alive.
[ $CHOICE = database ] || await 240 alive_are 1 || fail "the old pod does not restart"
ready_are 0 || fail "the old pod is ready already"
image_tag v2
apply
await_rollout $FEWEST
only_the_third_choice_may_lose_data
