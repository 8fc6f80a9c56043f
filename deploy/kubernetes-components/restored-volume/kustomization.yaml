# Closes the node's files to their group before each start. Kubernetes opens them when it applies fsGroup to a restored volume, and
# a node refuses a private key that others can read. See docs/how-to/kubernetes.md#start-a-restored-volume.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

patches:
  - path: permissions.yaml

# The init container runs the application's image. If that has no shell, remove this list, and name another image in permissions.yaml.
replacements:
  - source:
      kind: StatefulSet
      name: barrel-p2p
      fieldPath: spec.template.spec.containers.[name=node].image
    targets:
      - select:
          kind: StatefulSet
          name: barrel-p2p
        fieldPaths:
          - spec.template.spec.initContainers.[name=permissions].image
