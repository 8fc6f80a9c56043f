apiVersion: apps/v1
kind: Deployment
metadata:
  name: barrel-p2p
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  replicas: 3
  # A ready pod stops only when a new one is ready, and so has the maps and reminders. An unready pod has no such protection.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: barrel-p2p
  template:
    metadata:
      labels:
        app.kubernetes.io/name: barrel-p2p
        # For the headless services. Not in the selector above, which cannot be changed once the workload exists.
        barrel-p2p.example.org/node: "true"
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/path: /actuator/prometheus
        prometheus.io/port: "8080"
    spec:
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets variables such as BARREL_P2P_SERVICE_PORT for the service barrel-p2p, which look like
      # properties.
      enableServiceLinks: false
      # 5 s until load balancers no longer use the pod, then at most 10 s each to end jobs and leave the cluster, for open
      # requests, for executors, and to hand maps and reminders over; the rest is reserve.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        # No fsGroup: every user may write to an emptyDir, and a node refuses a private key that its group can read.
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
          image: barrel-p2p-sample
          # The component wait-for-peers adds the health settings, without which a rollout can lose the data.
          env:
            - name: BARREL_P2P_CLUSTERNAME
              value: kubernetes
            - name: BARREL_P2P_DISCOVERY_DNS_NAMES
              value: barrel-p2p-peers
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
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ ALL ]
          volumeMounts:
            - name: data
              mountPath: /srv/data
            - name: tmp
              mountPath: /tmp
      volumes:
        # The root file system is read-only. This directory outlasts a restart of the container and ends with the pod.
        - name: data
          emptyDir:
            sizeLimit: 1Gi
        # The native QUIC library is unpacked here and loaded from here.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
