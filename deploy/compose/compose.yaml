# Three nodes of the sample, Prometheus and Grafana. See docs/how-to/containers.md.
x-node: &node
  image: barrel-p2p-sample
  build:
    context: ../..
    dockerfile: deploy/Dockerfile
  restart: unless-stopped
  init: true
  read_only: true
  # The native QUIC library is loaded from here, and Docker mounts a tmpfs without "exec" by default.
  tmpfs: [ "/tmp:exec,nosuid,nodev,mode=1777,size=64m" ]
  cap_drop: [ ALL ]
  security_opt: [ "no-new-privileges:true" ]
  mem_limit: 512m
  # At most 10 s each to end jobs and leave the cluster, for open requests, for executors, and to hand maps and reminders over.
  stop_grace_period: 45s
  # Uses only bash, because the image may not have curl.
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/localhost/8080 && printf 'GET /actuator/health/readiness HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep -q ' 200 '
    interval: 5s
    timeout: 3s
    start_period: 60s

x-environment: &environment
  BARREL_P2P_CLUSTERNAME: compose
  BARREL_P2P_COOKIE: ${BARREL_P2P_COOKIE:?put your own secret into deploy/compose/.env}
  BARREL_P2P_DISCOVERY_BACKENDS: static
  BARREL_P2P_DISCOVERY_DIR: ""
  BARREL_P2P_DISCOVERY_STATIC_FILE: /srv/topology
  MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE: readinessState,p2p
  BARREL_P2P_HEALTH_MINIMUMPEERS: "1"

services:
  node-1:
    <<: *node
    environment:
      <<: *environment
      BARREL_P2P_NODENAME: node-1@node-1
      # The name instead of the address, because another container may get the address after a restart.
      BARREL_P2P_ADVERTISEADDRESS: node-1
    volumes: [ "node-1:/srv/data", "./topology:/srv/topology:ro" ]
    ports: [ "127.0.0.1:8081:8080" ]

  node-2:
    <<: *node
    environment:
      <<: *environment
      BARREL_P2P_NODENAME: node-2@node-2
      BARREL_P2P_ADVERTISEADDRESS: node-2
    volumes: [ "node-2:/srv/data", "./topology:/srv/topology:ro" ]
    ports: [ "127.0.0.1:8082:8080" ]

  node-3:
    <<: *node
    environment:
      <<: *environment
      BARREL_P2P_NODENAME: node-3@node-3
      BARREL_P2P_ADVERTISEADDRESS: node-3
    volumes: [ "node-3:/srv/data", "./topology:/srv/topology:ro" ]
    ports: [ "127.0.0.1:8083:8080" ]

  prometheus:
    image: prom/prometheus:v3.16.0
    restart: unless-stopped
    read_only: true
    cap_drop: [ ALL ]
    security_opt: [ "no-new-privileges:true" ]
    mem_limit: 1g
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus/rules.yml:/etc/prometheus/rules.yml:ro
      - prometheus:/prometheus
    ports: [ "127.0.0.1:9090:9090" ]

  grafana:
    image: grafana/grafana:13.3.2
    restart: unless-stopped
    read_only: true
    tmpfs: [ "/tmp:nosuid,nodev,size=64m" ]
    cap_drop: [ ALL ]
    security_opt: [ "no-new-privileges:true" ]
    mem_limit: 1g
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      # On a read-only file system, the update of a bundled data source fails and leaves Grafana without it.
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: "false"
    volumes:
      - ./grafana/datasources.yaml:/etc/grafana/provisioning/datasources/barrel-p2p.yaml:ro
      - ./grafana/dashboards.yaml:/etc/grafana/provisioning/dashboards/barrel-p2p.yaml:ro
      - ../grafana/barrel-p2p.json:/etc/grafana/dashboards/barrel-p2p.json:ro
      - grafana:/var/lib/grafana
    ports: [ "127.0.0.1:3000:3000" ]

volumes:
  node-1:
  node-2:
  node-3:
  prometheus:
  grafana:
