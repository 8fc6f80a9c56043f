# Allows the pods to reach each other on one UDP port and to use DNS and a database, and Prometheus and the application's clients
# to reach the web server. All other traffic is denied. A Job or a worker with another name joins if its pods have the member label.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: barrel-p2p
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: barrel-p2p
  policyTypes: [ Ingress, Egress ]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: barrel-p2p
        - podSelector:
            matchLabels:
              barrel-p2p.example.org/member: "true"
      ports:
        - port: p2p
          protocol: UDP
    # Prometheus. Name its namespace here: a pod of any other can give itself this label, and the port serves the application too.
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: http
          protocol: TCP
    # Clients of the application: pods of this namespace with this label.
    - from:
        - podSelector:
            matchLabels:
              barrel-p2p.example.org/client: "true"
      ports:
        - port: http
          protocol: TCP
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: barrel-p2p
        - podSelector:
            matchLabels:
              barrel-p2p.example.org/member: "true"
      ports:
        - port: 9100
          protocol: UDP
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    # PostgreSQL, and MySQL or MariaDB, at any address, because a managed database is outside the cluster. Keep the port of your
    # server or pooler, and add a `to` with its ipBlock or pods. Without a database, remove the whole rule.
    - ports:
        - port: 5432
          protocol: TCP
        - port: 3306
          protocol: TCP
