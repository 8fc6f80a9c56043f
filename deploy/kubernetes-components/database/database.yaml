# Kustomize applies this patch to a Deployment too.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: barrel-p2p
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            # The application needs its DataSource and the cluster's tables, and the network policy must pass the database's port.
            - name: BARREL_P2P_JDBC_ENABLED
              value: "true"
