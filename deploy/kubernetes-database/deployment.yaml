# An ordinary Deployment of a Spring Boot application. The comments mark what the cluster adds.
# A cluster that runs without the database must first apply an overlay of ../kubernetes-to-database, or this rollout loses its data.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: barrel-p2p
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: barrel-p2p
  template:
    metadata:
      labels:
        app.kubernetes.io/name: barrel-p2p
    spec:
      # The starter does not call the Kubernetes API.
      automountServiceAccountToken: false
      # A stopping node ends its jobs first. This covers Spring Boot's default timeouts.
      terminationGracePeriodSeconds: 130
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      # The failure of one machine or zone should not take all pods. Topology spread constraints would replace the scheduler's
      # default ones, and one for zones would stop all spreading on machines without a zone label.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: barrel-p2p
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: barrel-p2p
      containers:
        - name: node
          image: application
          env:
            # The nodes find each other through the database, and keep maps, reminders and jobs there.
            - name: BARREL_P2P_JDBC_ENABLED
              value: "true"
            # A network policy, if you have one, must let UDP pass between the pods on this port.
            - name: BARREL_P2P_LISTENPORT
              value: "9100"
            # The rows are stored under this name, so an existing cluster must keep the one that it has.
            - name: BARREL_P2P_CLUSTERNAME
              value: kubernetes
            # The node's key and its copy of the rows. The default is in the working directory, which most images do not let this
            # user write.
            - name: BARREL_P2P_DATADIR
              value: /tmp/barrel-p2p
            # Without UDP, one pod does all the work. With this setting, the pods cooperate through the database. Its price is
            # that no job, reminder or leader runs while the database is down, and that one pod fires all reminders of a topic.
            # - name: BARREL_P2P_JDBC_LEASE_ALWAYS
            #   value: "true"
          # Sets BARREL_P2P_COOKIE.
          envFrom:
            - secretRef:
                name: barrel-p2p-cookie
          ports:
            - name: p2p
              containerPort: 9100
              protocol: UDP
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          # Size these for your application. The JVM derives its heap from the limit.
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ ALL ]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # For the data directory and the native libraries, because the root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 1Gi
