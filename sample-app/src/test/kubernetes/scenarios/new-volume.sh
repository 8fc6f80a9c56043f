# A StatefulSet is scaled down, the unused claim is deleted, and it is scaled up again.
# Variants: volumes
. "$(dirname "$0")/../control-plane.sh"

first_rollout 2
situation "a pod gets a new volume"
scale 1
rolls_out 1
must delete persistentvolumeclaim data-barrel-p2p-1
scale 2
await_rollout 2
nothing_is_lost
