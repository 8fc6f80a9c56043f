# A rollout has stalled, and the operator does what the problem too_few_peers advises. The manifests of 3bbcb1f have no ready-dns-name.
# Variants: neither neither@3bbcb1f
. "$(dirname "$0")/../control-plane.sh"

first_rollout 1
block_udp
rolling_update
if [ -z "$RELEASE" ]; then
    await_advice "undo the rollout"
    must rollout undo "$WORKLOAD"
    await_rollout 1
else
    await_advice "let UDP pass"
    unblock_udp
    await_rollout 1
    nothing_is_lost

    set_variable BARREL_P2P_HEALTH_MINIMUMPEERS 2
    apply
    await_advice "lower that minimum"
    set_variable BARREL_P2P_HEALTH_MINIMUMPEERS 1
    image_tag v2
    apply
    await_rollout 1
    nothing_is_lost

    set_variable BARREL_P2P_HEALTH_MINIMUMPEERS 2
    apply
    await_advice "start more nodes"
    scale 3
    await_rollout 3
fi
nothing_is_lost
