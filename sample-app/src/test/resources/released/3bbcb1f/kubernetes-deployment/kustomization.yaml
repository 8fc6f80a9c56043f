# kubectl apply -k deploy/kubernetes-deployment -n NAMESPACE. See docs/how-to/kubernetes.md#without-volumes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

labels:
  - pairs:
      app.kubernetes.io/part-of: barrel-p2p
    includeSelectors: false

# The services, the disruption budget, the network policy and the cookie are those of the StatefulSet.
resources:
  - ../kubernetes
  - deployment.yaml

patches:
  - patch: |
      $patch: delete
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: barrel-p2p

images:
  - name: barrel-p2p-sample
    newName: registry.example.org/barrel-p2p-sample
    newTag: v1
