# The scheduler spreads the pods by host and by zone, although the free resources favour one host or zone. No JVM starts.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

# Reserves 70% of a machine. Without the dashes, kubectl 1.32 takes the text for JSON.
fill() {
    kubectl create -f - &>> "$LOGS/kubectl.log" <<< "---
        {apiVersion: v1, kind: Pod, metadata: {name: other-$1},
        spec: {nodeName: $1, containers: [{name: other, image: 'other:missing', resources: {requests: {cpu: 5600m, memory: 11Gi}}}]}}" ||
        fail "$1 cannot be filled"
}

# Usage: place REPLICAS. Replaces all pods, and sets HOSTS to the machines of the new ones.
place() {
    scale 0
    await 120 all_pods_are_gone || fail "the pods do not stop"
    scale "$1"
    await 120 count_is "$1" 'select(.spec.nodeName)' || fail "the pods are not scheduled"
    HOSTS=$(pods .spec.nodeName | sort | xargs)
    note "$1 pods are on $HOSTS"
}

all_pods_are_gone() { [ "$(api /api/v1/namespaces/shop/pods | jq '.items | length')" = 0 ]; }

must wait --for=condition=Ready --timeout=120s node m1 m2 m3
image_tag missing
replicas 0
apply

must label node m1 m2 topology.kubernetes.io/zone=a
must label node m3 topology.kubernetes.io/zone=b
fill m3
place 2
[[ $HOSTS = m[12]\ m3 ]] || fail "both pods are in one zone"

fill m2
place 3
[ "$HOSTS" = "m1 m2 m3" ] || fail "two pods share a host in two zones"

must label node --all topology.kubernetes.io/zone-
place 3
[ "$HOSTS" = "m1 m2 m3" ] || fail "two pods share a host without zone labels"
