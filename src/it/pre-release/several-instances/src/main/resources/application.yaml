spring:
  application.name: bank
  autoconfigure.exclude: org.springframework.boot.session.jdbc.autoconfigure.JdbcSessionAutoConfiguration
  liquibase:
    change-log: db/changelog.sql
    analytics-enabled: false
  jpa:
    open-in-view: false
    properties:
      hibernate.cache.use_second_level_cache: true
      hibernate.cache.use_query_cache: true
      hibernate.javax.cache.missing_cache_strategy: create
  modulith.events.republish-outstanding-events-on-restart: true
  security:
    oauth2.client:
      registration.partner:
        client-id: bank
        authorization-grant-type: authorization_code
        redirect-uri: "{baseUrl}/authorized"
      provider.partner:
        authorization-uri: https://partner.invalid/authorize
        token-uri: https://partner.invalid/token
barrel.p2p:
  scope: application
  cookie: the-secret-of-the-bank
management.endpoints.web.exposure.include: health,p2p
---
spring.config.activate.on-profile: hibernate-cache
spring.jpa.properties.hibernate.cache.use_second_level_cache: false
---
spring.config.activate.on-profile: hibernate-query-cache
spring.jpa.properties.hibernate.cache.use_query_cache: false
---
spring.config.activate.on-profile: cacheManager
barrel.p2p.cache.wrap: true
---
spring.config.activate.on-profile: http-sessions
spring.autoconfigure.exclude: ""
---
spring.config.activate.on-profile: stomp-broker
barrel.p2p.stomp.enabled: true
---
spring.config.activate.on-profile: quartz
spring.quartz:
  job-store-type: jdbc
  properties:
    org.quartz.jobStore.isClustered: true
    org.quartz.scheduler.instanceId: AUTO
---
spring.config.activate.on-profile: modulith-events
spring.modulith.events.republish-outstanding-events-on-restart: false
