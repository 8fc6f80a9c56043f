# The DNS name with which the pods find each other. It has the addresses of all pods and no cluster IP.
apiVersion: v1
kind: Service
metadata:
  name: barrel-p2p-peers
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  clusterIP: None
  # Pods that start together must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: barrel-p2p
  ports:
    - name: p2p
      protocol: UDP
      port: 9100
      targetPort: p2p
