# A pod with the workload's image and a name label of its own, like that of a Job, accepts a write and stops. With the member label,
# the network policy lets it join. Without that label, it starts by its bootstrap timeout, and warns at its stop.
# Variants: database volumes neither
. "$(dirname "$0")/../control-plane.sh"

# Usage: start_command NAME LABELS. Leaves out the health settings and the volume claim, as the manual says.
start_command() {
    k get "$WORKLOAD" -o json | jq --arg name "$1" --argjson labels "$2" '{apiVersion: "v1", kind: "Pod", spec: .spec.template.spec,
            metadata: {name: $name, labels: ({"app.kubernetes.io/name": "command"} + $labels)}}
        | .spec.volumes = [.spec.containers[0].volumeMounts[] | {name, emptyDir: {}}] | del(.spec.securityContext.fsGroup)
        | .spec.containers[0].env |= map(select(.name | test("_HEALTH_") | not)) + [{name: "BARREL_P2P_HEALTH_BOOTSTRAPTIMEOUT", value: "30s"}]' > command.json
    must create -f command.json
    await 240 ready_are 2 || fail "the command does not start"
}

first_rollout 1
situation "a command with the member label"
start_command member '{"barrel-p2p.example.org/member": "true"}'
check_writes
must delete pod member
nothing_is_lost
! grep ' WARN ' "$LOGS/member.log" || fail "the command warns"

# These manifests have no network policy.
[ $CHOICE != database ] || exit 0
start_command stranger '{}'
http "$(pods 'select(.metadata.name == "stranger") | .status.podIP')" /api/features/sale -X PUT -d false || fail "the write is refused"
must delete pod stranger
grep 'WARN.*reached none of its seed nodes.*1 map entry.*/srv/data/node' "$LOGS/stranger.log" || fail "the command does not warn"
