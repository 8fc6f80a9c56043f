# The machine with all pods dies. They remain in the state Terminating, and in DNS, since no kubelet confirms their end.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

# Usage: machine_dies SITUATION REPLICAS
machine_dies() {
    local dead
    dead=$(pods .metadata.name)
    situation "$1"
    touch "down/$(pods .spec.nodeName | sort -u)"
    await 180 ready_are 0 || fail "the machine's death was not noticed"
    # A StatefulSet replaces a pod only when somebody confirms its end.
    [ $CHOICE != volumes ] || must delete pod --force $dead
    await 600 ready_are "$2" || fail "the replacements do not become ready"
    only_the_third_choice_may_lose_data
    [ $CHOICE = volumes ] || must delete pod --force $dead
}

must cordon m2 m3
first_rollout 2
must uncordon m2 m3
machine_dies "the machine with both pods dies" 2

scale 1
rolls_out 1
machine_dies "the machine of the only pod dies" 1
