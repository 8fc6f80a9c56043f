# A rollout has stopped, and the operator does what the problem too_few_peers advises. The manifests of 3bbcb1f have no ready-dns-name.
# Variants: neither neither@3bbcb1f
. "$(dirname "$0")/../control-plane.sh"

first_rollout 1
block_udp
rolling_update
if [ -z "$RELEASE" ]; then
    await_advice "undo the rollout"
    must rollout undo "$WORKLOAD"
    await_rollout 1
    unblock_udp
else
    await_advice "let UDP pass"
    unblock_udp
    await_rollout 1
fi
nothing_is_lost

if [ -z "$RELEASE" ]; then
    edit 's/barrel-p2p-peers$/barrel-p2p-pears/'
    apply
    await_advice "undo the rollout"
    situation "the correction of the peers' name"
    edit 's/barrel-p2p-pears$/barrel-p2p-peers/'
    image_tag v2
    apply
    await_rollout 1
else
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
