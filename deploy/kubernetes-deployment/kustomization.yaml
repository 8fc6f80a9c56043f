# kubectl apply -k deploy/kubernetes-deployment -n NAMESPACE. See docs/how-to/kubernetes.md#without-volumes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

labels:
  - pairs:
      app.kubernetes.io/part-of: barrel-p2p
    includeSelectors: false

# The other services, the disruption budget, the network policy and the cookie are those of the StatefulSet.
resources:
  - ../kubernetes
  - deployment.yaml

components:
  - ../kubernetes-components/wait-for-peers

patches:
  - patch: |
      $patch: delete
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: barrel-p2p
  # A pod without the starter is as silent as one behind blocked UDP, and the first pod with it would wait for it forever.
  - target:
      kind: Service
      name: barrel-p2p-peers|barrel-p2p-ready
    patch: |
      apiVersion: v1
      kind: Service
      metadata:
        name: barrel-p2p-peers
      spec:
        selector:
          barrel-p2p.example.org/node: "true"

images:
  - name: barrel-p2p-sample
    newName: registry.example.org/barrel-p2p-sample
    newTag: v1
