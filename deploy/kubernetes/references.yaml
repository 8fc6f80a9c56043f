# Tells Kustomize which annotations name a service, so that they follow a namePrefix or nameSuffix. It cannot address one
# environment variable, and would rename every value that equals the name of some service.
nameReference:
  - kind: Service
    version: v1
    fieldSpecs:
      - path: spec/template/metadata/annotations/p2p-peers-service
      - path: spec/template/metadata/annotations/p2p-ready-service
