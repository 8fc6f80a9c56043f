apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: barrel-p2p
spec:
  template:
    spec:
      initContainers:
        - name: permissions
          image: barrel-p2p-sample
          # The path is barrel.p2p.data-dir, which a new volume lacks.
          # If the volume's root changed too, Kubernetes would apply fsGroup again.
          command: [ sh, -c, "test ! -d /srv/data/node || chmod -R go= /srv/data/node" ]
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
            limits:
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ ALL ]
          volumeMounts:
            - name: data
              mountPath: /srv/data
