# Pods with the jars and the manifests of the last release are updated to today's.
# Variants: database@released volumes@released neither@released
. "$(dirname "$0")/../control-plane.sh"

set -o pipefail

image_tag previous
first_rollout 2
before=$(identities) || fail "the pods show no identities"
note "names and keys:" $before

situation "the update to today's manifests"
take_manifests ""
replicas 2
apply
await_rollout 2
[ $CHOICE != volumes ] || [ "$(identities)" = "$before" ] || fail "a node has another name or key than" $before
nothing_is_lost
! nft list table bridge policies | grep drop || fail "the network policy separates an old pod from a new one"
