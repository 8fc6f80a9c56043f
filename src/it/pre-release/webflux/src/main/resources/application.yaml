spring:
  application:
    name: flux
barrel:
  p2p:
    data-dir: target/data
    advertise-address: 127.0.0.1
    cookie: only-for-this-test
management:
  server:
    port: 0
  endpoints:
    web:
      base-path: /manage
      exposure:
        include: health,p2p
  endpoint:
    p2p:
      access: unrestricted
