server:
  port: 0
barrel:
  p2p:
    bind-address: 127.0.0.1
    discovery:
      dir: target/discovery
    cookie: only-for-this-test
management:
  endpoint:
    health:
      show-details: always
