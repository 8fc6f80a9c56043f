# The application first runs without the starter, and its pods lack the label of the headless services. The rollout that adds the
# starter ends long before the bootstrap timeout, although old pods serve.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

replicas 2
cp -r deploy with-starter
edit '/barrel-p2p.example.org\/node/d'
image_tag plain
apply
await_rollout "the rollout without the starter" 2

cp -r with-starter/. deploy
apply
await_rollout "the rollout that adds the starter" 2 300
write
check_writes "the first write"
