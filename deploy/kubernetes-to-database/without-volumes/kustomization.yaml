# kubectl apply -k deploy/kubernetes-to-database/without-volumes -n NAMESPACE, for a cluster that runs on deploy/kubernetes-deployment.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - ../../kubernetes-deployment

components:
  - ../../kubernetes-components/database
