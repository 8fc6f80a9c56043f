# The volumes are restored, and their roots have lost their group, so Kubernetes applies fsGroup to all files. The pods crash until
# the operator adds the component that the manual names. A further pod then starts on a new volume.
# Variants: volumes
. "$(dirname "$0")/../control-plane.sh"

set -o pipefail
first_rollout 2
before=$(identities) || fail "the pods show no identities"
scale 0
await 120 only_ready_are 0 || fail "the pods do not stop"
chgrp 0 disks/*
scale 2
await 240 crashing_are 2 || fail "the pods accept a key that others can read"
grep -q 'init container' "$LOGS/barrel-p2p-0.log" || fail "the advice names no init container"

situation "restored volumes"
add_component restored-volume
apply
await_rollout 2
[ "$(identities)" = "$before" ] || fail "a node has another name or key than" $before
scale 3
await_rollout 3
nothing_is_lost
