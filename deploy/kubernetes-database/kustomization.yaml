# kubectl apply -k deploy/kubernetes-database -n NAMESPACE. See docs/how-to/kubernetes.md#with-a-database.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - deployment.yaml
  - disruptionbudget.yaml

# Create this file yourself: the cookie does not belong in a repository.
secretGenerator:
  - name: barrel-p2p-cookie
    envs: [ cookie.env ]

# Your application, with its DataSource. The sample's image has no driver for a database server.
images:
  - name: application
    newName: registry.example.org/application
    newTag: v1
