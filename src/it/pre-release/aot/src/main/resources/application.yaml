spring:
  application:
    name: aot
  cache:
    cache-names: prices
app:
  topic: news
  zone: eu
  labelled: true
barrel:
  p2p:
    advertise-address: 127.0.0.1
    cookie: only-for-this-test
management:
  endpoints:
    web:
      exposure:
        include: health,p2p
  endpoint:
    health:
      show-details: always
