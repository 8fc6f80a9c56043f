# The web pages of the application, on the pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: barrel-p2p
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  selector:
    app.kubernetes.io/name: barrel-p2p
  ports:
    - name: http
      port: 80
      targetPort: http
