# The first pods start together in a cluster that has only IPv6.
# Variants: database volumes neither
IPV6=1
. "$(dirname "$0")/../control-plane.sh"

situation "the first pods on IPv6"
replicas 2
apply
await_rollout 2 300
nothing_is_lost
