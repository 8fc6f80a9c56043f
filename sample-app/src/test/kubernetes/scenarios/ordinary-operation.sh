# The manifests, unchanged, go through a first rollout, a rolling update, scaling and evictions.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

evict() {
    echo "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}" |
        k create --raw "/api/v1/namespaces/shop/pods/$1/eviction" -f - &>> "$LOGS/kubectl.log"
}

situation "the first rollout"
first_rollout 3
[ "$(pods .spec.nodeName | sort -u | wc -l)" = 3 ] || fail "two pods share a machine"
nothing_is_lost

situation "a rolling update, scaling and evictions"
rolling_update
rolls_out 3
scale 1
rolls_out 1
scale 3
rolls_out 3
set -- $(pods .metadata.name)
evict "$1" || fail "the first eviction is refused"
evict "$2" && fail "the disruption budget allows two evictions at once"
await 200 evict "$2" || fail "the second eviction is refused"
await_rollout 3
nothing_is_lost
show_problems

scale 0
await 120 only_ready_are 0 || fail "the pods do not stop"
situation "a start after scaling to zero"
scale 1
await_rollout 1
only_the_third_choice_may_lose_data

! grep 'ended with -9' "$LOGS/kubelet.log" || fail "a pod outlasted its grace period"
! grep ready_name_wrong "$LOGS"/barrel-p2p-*.log || fail "a pod doubts the name of the ready pods"
