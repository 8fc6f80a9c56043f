spring:
  application:
    name: shop
  jmx:
    enabled: true
barrel:
  p2p:
    bind-address: 127.0.0.1
    cookie: only-for-this-test
    map:
      maps:
        visits:
          max-entries: 100
management:
  endpoints:
    web:
      exposure:
        include: health,metrics,p2p
    jmx:
      exposure:
        include: p2p
  endpoint:
    p2p:
      access: unrestricted
