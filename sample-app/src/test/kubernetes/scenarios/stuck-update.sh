# The update of one replica hangs in ImagePullBackOff, and the old pod's JVM restarts. That pod serves again with its data,
# before the bootstrap timeout, and the update can be undone.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

first_rollout 1
image_tag missing
apply
await 60 count_is 1 'select(.status.containerStatuses[0].state.waiting.reason == "ImagePullBackOff")' || fail "the update does not hang"
# The caches of DNS expire, so that the old pod sees the address of the new one.
sleep 35

kill_ready_jvms
await 300 ready_are 1 || fail "the old pod does not serve again"
check_writes "the restart"
k rollout undo deployment/barrel-p2p &>> "$LOGS/kubectl.log"
rolls_out "undoing the update" 1
