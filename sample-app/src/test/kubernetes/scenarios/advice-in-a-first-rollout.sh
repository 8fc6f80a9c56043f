# DNS does not list the first pod, because its peers' name or its address is wrong. The operator corrects each, as the problem advises.
# Variants: neither
. "$(dirname "$0")/../control-plane.sh"

replicas 1
edit 's/barrel-p2p-peers$/barrel-p2p-pears/'
apply
await_advice "correct barrel.p2p.discovery.dns.names"
edit 's/barrel-p2p-pears$/barrel-p2p-peers/'
apply
await_rollout 1
nothing_is_lost

must delete "$WORKLOAD"
await 120 only_ready_are 0 || fail "the pod does not stop"
: > acknowledged
set_variable BARREL_P2P_ADVERTISEADDRESS ${NET}250
apply
await_advice "barrel.p2p.advertise-address"
take_manifests ""
replicas 1
apply
await_rollout 1
nothing_is_lost
