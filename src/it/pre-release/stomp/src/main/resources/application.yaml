spring.application.name: chat
barrel.p2p:
  scope: application
  cookie: the-secret-of-the-chat
  stomp:
    enabled: true
    local-prefixes: /topic/ticker
management.endpoints.web.exposure.include: health,p2p
