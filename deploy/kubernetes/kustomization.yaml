# kubectl apply -k deploy/kubernetes -n NAMESPACE. See docs/how-to/kubernetes.md#with-volumes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

labels:
  - pairs:
      app.kubernetes.io/part-of: barrel-p2p
    includeSelectors: false

resources:
  - peers.yaml
  - web.yaml
  - statefulset.yaml
  - disruptionbudget.yaml
  - networkpolicy.yaml

# The first makes blocked UDP stall a rollout; ../kubernetes-deployment adds it itself. The second lets a pod start on a restored volume.
components:
  # - ../kubernetes-components/wait-for-peers
  # - ../kubernetes-components/restored-volume

configurations:
  - references.yaml

# Create this file yourself: the cookie does not belong in a repository. The generated name changes with its content, so a new
# cookie restarts all pods.
secretGenerator:
  - name: barrel-p2p-cookie
    envs: [ cookie.env ]

images:
  - name: barrel-p2p-sample
    newName: registry.example.org/barrel-p2p-sample
    newTag: v1
