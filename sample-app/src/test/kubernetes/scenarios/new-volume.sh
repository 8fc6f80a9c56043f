# A StatefulSet is scaled down, the unused claim is deleted, and it is scaled up again. The released manifests name the node after
# its pod, so its new key is refused until the operator follows the manual.
# Variants: volumes volumes@673e330
. "$(dirname "$0")/../control-plane.sh"

ask_the_new_pod() { http "$(pods 'select(.metadata.name == "barrel-p2p-1") | .status.podIP')" "$1"; }
is_refused() { ask_the_new_pod /actuator/p2p | jq -r '.notReady[].reason' | grep refused; }

first_rollout 2
situation "a pod gets a new volume"
scale 1
rolls_out 1
must delete persistentvolumeclaim data-barrel-p2p-1
scale 2
if [ -n "$RELEASE" ]; then
    await 240 is_refused || fail "the pod is not refused"
    repair
    disk=$(k get persistentvolumeclaim data-barrel-p2p-0 -o jsonpath={.spec.volumeName})
    ask_the_new_pod /actuator/p2p/auth | jq -r .identity.publicKey > "disks/$disk/node/keys/trusted/barrel-p2p-1@barrel-p2p.pub"
    must delete pod barrel-p2p-0
fi
await_rollout 2
nothing_is_lost
