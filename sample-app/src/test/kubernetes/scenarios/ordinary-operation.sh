# The Deployment, unchanged, goes through a first rollout, a rolling update, scaling and evictions, and loses nothing.
. "$(dirname "$0")/../control-plane.sh"
KIND=deployment

evict() {
    echo "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}" |
        k create --raw "/api/v1/namespaces/shop/pods/$1/eviction" -f - &>> "$LOGS/kubectl.log"
}

first_rollout 3
rolling_update
rolls_out "the rolling update" 3
k scale deployment/barrel-p2p --replicas=1
rolls_out "scaling down" 1
k scale deployment/barrel-p2p --replicas=3
rolls_out "scaling up" 3

set -- $(pods .metadata.name)
evict "$1" || fail "the first eviction is refused"
evict "$2" && fail "the disruption budget allows two evictions at once"
await 200 evict "$2" || fail "the second eviction is refused"
rolls_out "the replacement of evicted pods" 3

! grep 'ended with -9' "$LOGS/kubelet.log" || fail "a pod outlasted its grace period"
! grep ready_name_wrong "$LOGS"/barrel-p2p-*.log || fail "a pod doubts the name of the ready pods"
