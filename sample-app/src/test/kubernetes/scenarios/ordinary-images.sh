# The manifests for a database run images that were not built for the starter, on a read-only root file system.
# Each is rolled out over the one before.
# Variants: database
. "$(dirname "$0")/../control-plane.sh"

situation "an image whose working directory belongs to root"
image_tag ordinary
first_rollout 2
nothing_is_lost

situation "an image from the buildpacks"
image_tag buildpack
apply
await_rollout 2
nothing_is_lost
! grep -E ' (WARN|ERROR) |exited' "$LOGS"/barrel-p2p-*.log "$LOGS/kubelet.log" || fail "a pod complains"
