spring:
  application:
    name: bad
barrel:
  p2p:
    data-dir: target/data
---
spring.config.activate.on-profile: no-peers
barrel.p2p.membership.active-size: 0
---
spring.config.activate.on-profile: open-door
barrel.p2p.auth.enabled: false
---
spring.config.activate.on-profile: unreadable-contact
barrel.p2p.contact-nodes: [ "orders-1" ]
