spring:
  application:
    name: clinic
management:
  endpoints:
    web:
      exposure:
        include: caches
barrel:
  p2p:
    cookie: only-for-the-tests-of-the-clinic
    discovery:
      dir: target/discovery
