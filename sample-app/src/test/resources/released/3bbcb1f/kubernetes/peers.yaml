# The DNS name with which the pods find each other. It has the addresses of all pods with the starter and no cluster IP.
apiVersion: v1
kind: Service
metadata:
  name: barrel-p2p-peers
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  clusterIP: None
  # A pod is not ready before it has joined and needs the others' addresses to join: were only ready pods listed, a cluster that
  # lost all its peers at once would never find together again.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: barrel-p2p
    # A pod without the starter is as silent as one behind blocked UDP, and the first pod with it would wait for it forever.
    # Running pods that have the starter must carry this label before you apply this file: see docs/upgrading.md.
    barrel-p2p.example.org/node: "true"
  ports:
    - name: p2p
      protocol: UDP
      port: 9100
      targetPort: p2p
