# A running cluster moves to the database as the manual says: first the overlay, and then the manifests for a database.
# Variants: volumes neither
. "$(dirname "$0")/../control-plane.sh"

first_rollout $FEWEST
situation "the overlay enables the database"
apply_database_overlay
await_rollout $FEWEST
nothing_is_lost

situation "the manifests for a database replace the former ones"
former=$WORKLOAD
CHOICE=database WORKLOAD=deployment/barrel-p2p
take_manifests ""
replicas 1
apply
if [ $former != $WORKLOAD ]; then
    await 240 ready_are 3 || fail "the Deployment's pod does not become ready"
    must delete $former
fi
await_rollout 1
nothing_is_lost

scale 0
await 120 only_ready_are 0 || fail "the pod does not stop"
situation "a start from the database alone"
scale 1
await_rollout 1
nothing_is_lost
