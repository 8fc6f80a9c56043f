# A rollout has stalled, and the operator does what the problem too_few_peers advises.
# Variants: neither
. "$(dirname "$0")/../control-plane.sh"

first_rollout 1
block_udp
rolling_update
await_advice "undo the rollout"
must rollout undo "$WORKLOAD"
await_rollout 1
nothing_is_lost
