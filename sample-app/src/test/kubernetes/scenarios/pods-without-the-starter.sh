# The application first runs without the starter. The rollout that adds it completes before the bootstrap timeout, although old pods serve.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

replicas 2
edit '/barrel-p2p.example.org\/node/d'
image_tag plain
apply
await_rollout 2

situation "a rollout adds the starter"
take_manifests ""
replicas 2
apply
await_rollout 2 300
nothing_is_lost
