spring:
  application:
    name: sample
  # There is no database without the profile `database`.
  autoconfigure:
    exclude: org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
  main:
    banner-mode: "off"
    log-startup-info: false
  lifecycle:
    timeout-per-shutdown-phase: 10s
  servlet:
    multipart:
      # A little more than the longest picture, so that the application says what is wrong.
      max-file-size: 6MB

# All sample nodes of this host keep their data here. sample.slot is a number that differs for each of them.
sample:
  directory: sample-data
  pictures: ${sample.directory}/pictures-${sample.slot}

barrel:
  p2p:
    cluster-name: sample
    scope: application
    # Without barrel.p2p.cookie, the node and its page listen on loopback only.
    listen-port: ${server.port}
    # What the pages of the other nodes tell of this one: the port of its own page, and the process to kill.
    metadata:
      http-port: ${server.port}
      process: ${spring.application.pid}
    data-dir: ${sample.directory}/node-${sample.slot}
    discovery:
      dir: ${sample.directory}/discovery
    # Properties that can be changed on all nodes while they run.
    map:
      properties: features

# What holds until somebody switches it.
features:
  sale: false

server:
  port: 8080
  shutdown: graceful

management:
  endpoints:
    web:
      exposure:
        include: health,info,metrics,p2p,prometheus
  endpoint:
    health:
      show-details: always
  metrics:
    observations:
      # The Grafana dashboard shows the requests and handlers that are in progress.
      include-active-long-task-timer: true

logging:
  pattern:
    console: "%d{HH:mm:ss.SSS} %-5level [node-${sample.slot}] %logger{0}: %msg %kvp%n%ex"
  level:
    root: warn
    # Members that join and leave. The logger io.barrel.p2p also has keys, pins and the node's own start and stop.
    io.barrel.p2p.engine.Overlay: info
    io.barrel.p2p.sample: info
