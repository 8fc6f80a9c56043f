# A drain evicts one pod at a time, so that the others keep serving.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: barrel-p2p
spec:
  maxUnavailable: 1
  # Pods that are not ready must not prevent the drain of a machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: barrel-p2p
