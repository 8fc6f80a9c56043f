spring:
  application:
    name: shop
# The cluster on the developer's machine.
barrel.p2p:
  bind-address: 127.0.0.1
  cluster-name: shop-development
  cookie: of-the-developer
  data-dir: target/data
  discovery.dir: target/discovery
