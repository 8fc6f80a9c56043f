# Closes the node's files to their group before each start. Kubernetes opens them when it applies fsGroup to a restored volume, and
# a node refuses a private key that others can read. See docs/how-to/kubernetes.md#start-a-restored-volume.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

patches:
  - path: permissions.yaml
