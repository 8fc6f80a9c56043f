# Lets the DNS names in the pods' environment follow a namePrefix or nameSuffix. Kustomize then renames every value of a variable
# that is exactly the name of one of your services, so do not name the cluster or the application like a service there.
nameReference:
  - kind: Service
    version: v1
    fieldSpecs:
      - path: spec/template/spec/containers/env/value
