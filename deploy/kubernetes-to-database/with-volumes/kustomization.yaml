# kubectl apply -k deploy/kubernetes-to-database/with-volumes -n NAMESPACE, for a cluster that runs on deploy/kubernetes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - ../../kubernetes

components:
  - ../../kubernetes-components/database
