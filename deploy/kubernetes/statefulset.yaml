apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: barrel-p2p
  labels:
    app.kubernetes.io/name: barrel-p2p
spec:
  serviceName: barrel-p2p-peers
  replicas: 3
  # A pod that cannot start must not delay the others.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: barrel-p2p
  template:
    metadata:
      labels:
        app.kubernetes.io/name: barrel-p2p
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
        fsGroup: 10001
        # The other policy makes every file readable for the group at each start, and a node refuses a private key that others
        # can read.
        fsGroupChangePolicy: OnRootMismatch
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
          env:
            # Set no node name. The node keeps a generated one on its volume, so a pod with a new volume joins as a new node.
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
        # The native QUIC library is unpacked here and loaded from here.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
  # The node's name and keys, and its copy of the maps, reminders and jobs.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ ReadWriteOnce ]
        resources:
          requests:
            storage: 256Mi
