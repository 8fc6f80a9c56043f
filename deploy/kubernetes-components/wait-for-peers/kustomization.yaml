# Keeps a new pod unready until it has the data of the pods that serve, so that blocked UDP stalls a rollout.
# See docs/how-to/kubernetes.md#when-a-new-pod-is-ready.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - ready.yaml

patches:
  - path: health.yaml
    target:
      kind: StatefulSet|Deployment
      name: barrel-p2p
