spring:
  application:
    name: shop
barrel:
  p2p:
    bind-address: 127.0.0.1
    data-dir: target/node
    cookie: only-for-this-test
