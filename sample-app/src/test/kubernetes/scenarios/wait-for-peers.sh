# A released StatefulSet takes today's manifests with the component wait-for-peers. Blocked UDP then stalls a rollout, and a pod with
# a new volume does not serve.
# Variants: volumes@released
. "$(dirname "$0")/../control-plane.sh"

set -o pipefail
image_tag previous
first_rollout 2
before=$(identities) || fail "the pods show no identities"

situation "the component is added to a released StatefulSet"
take_manifests ""
add_component wait-for-peers
replicas 2
apply
await_rollout 2
[ "$(identities)" = "$before" ] || fail "a node has another name or key than" $before
nothing_is_lost

situation "blocked UDP, with the component"
block_udp
rolling_update
await 120 ready_are 1 || fail "no pod is replaced"
scale 3
await 240 alive_are 3 || fail "the new pods do not start"
! await 90 eval '! ready_are 1' || fail "a new pod serves, or the old one was stopped"
check_writes

repair
unblock_udp
await_rollout 3
nothing_is_lost
