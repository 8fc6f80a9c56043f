# The first pods start together in unusual surroundings. Each time, all become ready and share their writes.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

# Usage: form_a_cluster PODS
form_a_cluster() {
    await 300 ready_are "$1" && await 120 all_accept_traffic || fail "the pods do not become ready"
    nothing_is_lost
    show_problems
    must delete deployments,statefulsets,services,persistentvolumeclaims --all
    await 120 only_ready_are 0 || fail "the pods do not stop"
    : > acknowledged
    : > names
    take_manifests ""
    set_variable BARREL_P2P_CLUSTERNAME "after-$WRITES"
    replicas 2
    # The caches of DNS expire.
    sleep 30
}

all_accept_traffic() {
    for ip in $(pods .status.podIP); do http "$ip" /actuator/health/readiness || return; done
}

situation "workers without probes share the labels"
replicas 1
apply
k get "$WORKLOAD" -o json | jq '.metadata = {name: "worker"} | .spec.replicas = 2
    | (.spec.selector.matchLabels, .spec.template.metadata.labels).role = "worker"
    | del(.spec.template.spec.containers[0] | .startupProbe, .livenessProbe, .readinessProbe)' > workers.json
must create -f workers.json
form_a_cluster 3

situation "the search domain has a wildcard record"
echo wildcard.example > search
apply
form_a_cluster 2
: > search

situation "the pods advertise host names"
set_variable BARREL_P2P_ADVERTISEADDRESS '${HOSTNAME}.pods.example'
apply
form_a_cluster 2

situation "Kustomize adds a namePrefix"
mkdir overlay
echo "{namePrefix: prod-, resources: [../$MANIFESTS]}" > overlay/kustomization.yaml
apply overlay
form_a_cluster 2
