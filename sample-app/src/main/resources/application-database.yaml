# The nodes find each other through a database, and keep maps, reminders and jobs there.
barrel:
  p2p:
    jdbc:
      enabled: true
      initialize-schema: always
    # Not the directory of application.yaml. This backend has no contacts here.
    discovery:
      backends: static
      dir: ""

spring:
  autoconfigure:
    exclude: []
  datasource:
    # AUTO_SERVER: the first node opens the file and serves it to the others. When it stops, another one takes over.
    # FILE_LOCK: it sees at once that the former one is gone.
    # WRITE_DELAY: a commit is written at once, so that it outlives a kill of that node.
    # H2 takes a relative path only if it contains "./".
    url: jdbc:h2:file:${sample.directory}/./database/sample;AUTO_SERVER=TRUE;FILE_LOCK=SOCKET;WRITE_DELAY=0
    hikari:
      # Nodes that start together try again until one of them serves the file.
      initialization-fail-timeout: 60000
