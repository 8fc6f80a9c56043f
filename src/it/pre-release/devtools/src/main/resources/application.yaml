spring:
  application:
    name: devtools
  main:
    # There is no web server that would keep the process running.
    keep-alive: true
  devtools:
    livereload:
      enabled: false
    restart:
      poll-interval: 200ms
      quiet-period: 100ms
barrel:
  p2p:
    advertise-address: 127.0.0.1
    cookie: only-for-this-test
