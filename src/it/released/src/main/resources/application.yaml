spring:
  application:
    name: shop
  cache:
    caffeine:
      spec: maximumSize=100,expireAfterWrite=10m,recordStats
barrel:
  p2p:
    bind-address: 127.0.0.1
    scope: application
    metadata:
      region: eu
      console: https://shop.example/actuator/p2p
    jdbc:
      enabled: true
      # tables.sql has the tables of the release.
      initialize-schema: never
    map:
      properties: shop
      show-values: true
    problems:
      acknowledged: scheduled_everywhere:office.dust
    stomp:
      enabled: true
      local-prefixes: /topic/clock
management:
  endpoints:
    web:
      exposure:
        include: health,p2p,scheduledtasks
    jmx:
      exposure:
        include: p2p
  endpoint:
    p2p:
      access: unrestricted
    health:
      show-details: always
