spring:
  application:
    name: hotel
barrel:
  p2p:
    bind-address: 127.0.0.1
    scope: application
    health:
      isolated: up
    jdbc:
      enabled: true
      # schema.sql has the tables of the release.
      initialize-schema: never
      exactly-once:
        retention: 30d
    lease:
      duration: 30s
    memory:
      data-percent: 30
    replica:
      tombstone-retention: 20d
management:
  endpoints:
    web:
      exposure:
        include: health,p2p
    jmx:
      exposure:
        include: p2p
  endpoint:
    p2p:
      access: unrestricted
    health:
      show-details: always
