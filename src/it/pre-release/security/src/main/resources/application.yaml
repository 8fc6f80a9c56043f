barrel:
  p2p:
    data-dir: target/data
    advertise-address: 127.0.0.1
    cookie: only-for-this-test
management:
  endpoints.web.exposure.include: health,p2p
  endpoint.p2p:
    access: unrestricted
    roles: OPERATOR
