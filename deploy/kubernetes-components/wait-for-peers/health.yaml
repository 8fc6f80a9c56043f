# The node looks for this address in the answers of DNS.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: { name: BARREL_P2P_ADVERTISEADDRESS, valueFrom: { fieldRef: { fieldPath: status.podIP } } }

# Not the liveness group: a restart does not repair a network partition.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: { name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE, value: "readinessState,p2p" }

# A new pod is not ready until it has joined, so a rollout stalls at one that cannot.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: { name: BARREL_P2P_HEALTH_MINIMUMPEERS, value: "1" }

# It waits for as long as this service lists another pod, and otherwise for a bounded time. A misspelled name looks like a service
# without ready pods, and can lose data.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: { name: BARREL_P2P_HEALTH_READYDNSNAME, value: barrel-p2p-ready }

# A ready pod stays so if its peers fall silent, or one paused pod of two would take both out of service. In a network partition,
# both sides then accept writes.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: { name: BARREL_P2P_HEALTH_ISOLATED, value: up }
