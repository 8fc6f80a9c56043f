# UDP is blocked, and a pod with a new volume is added, accepts writes and is removed. It warns at its stop. Its writes reach the
# others when it runs again after the repair.
# Variants: volumes
. "$(dirname "$0")/../control-plane.sh"

bootstrap_timeout 60
first_rollout 1
situation "a pod that is cut off is removed, and returns after the repair"
block_udp
scale 2
await_rollout 2
write
scale 1
await_rollout 1
grep 'WARN.*reached none of its seed nodes' "$LOGS/barrel-p2p-1.log" || fail "the pod does not warn"

repair
unblock_udp
scale 2
await_rollout 2
nothing_is_lost
