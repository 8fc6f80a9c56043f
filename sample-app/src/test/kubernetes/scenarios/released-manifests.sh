# The manifests of a release are updated to today's. Those of the last release begin on its jars, and the older ones on today's.
# The manifests of 99ba390 differ from those of e3651f1 only in comments.
# Variants: database@d4555cd volumes@d4555cd neither@d4555cd database@a748a56 volumes@a748a56 neither@a748a56 database@43d6d32 volumes@43d6d32 neither@43d6d32 database@673e330 volumes@673e330 neither@673e330 volumes@3bbcb1f neither@3bbcb1f volumes@1538250 neither@1538250 volumes@e3651f1
. "$(dirname "$0")/../control-plane.sh"

set -o pipefail

[ "$RELEASE" != d4555cd ] || image_tag previous
first_rollout 2
before=$(identities) || fail "the pods show no identities"
note "names and keys:" $before

situation "the update to today's manifests"
# As docs/upgrading-older-releases.md#from-release-3 says.
[ "$VARIANT" != neither@1538250 ] || must label pods --all barrel-p2p.example.org/node=true
take_manifests ""
replicas 2
apply
await_rollout 2
[ $CHOICE != volumes ] || [ "$(identities)" = "$before" ] || fail "a node has another name or key than" $before
nothing_is_lost
! nft list table bridge policies | grep drop || fail "the network policy separates an old pod from a new one"
