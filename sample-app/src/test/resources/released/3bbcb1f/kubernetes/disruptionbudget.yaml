apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: barrel-p2p
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  maxUnavailable: 1
  # Pods that are not ready because they lost all peers must not prevent the drain of a machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: barrel-p2p
