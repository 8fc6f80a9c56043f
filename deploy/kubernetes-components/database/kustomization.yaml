# Enables the database and changes nothing else, so that the new pods still find the old ones through DNS.
# See docs/how-to/kubernetes.md#move-a-running-cluster-to-the-database.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

patches:
  - path: database.yaml
    target:
      kind: StatefulSet|Deployment
      name: barrel-p2p
