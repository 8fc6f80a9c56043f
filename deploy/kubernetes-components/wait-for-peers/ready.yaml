# The DNS name that tells a new pod whether another one is serving. It has the addresses of the ready pods.
apiVersion: v1
kind: Service
metadata:
  name: barrel-p2p-ready
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  clusterIP: None
  # This must be exactly the selector of barrel-p2p-peers. With fewer pods, a new pod could start without the data of one that
  # serves. With more, it could wait forever for a pod without the starter.
  selector:
    app.kubernetes.io/name: barrel-p2p
  ports:
    - name: p2p
      protocol: UDP
      port: 9100
      targetPort: p2p
