spring:
  application.name: sample
  # The member list is already in memory, so the load balancer needs no cache.
  cloud.loadbalancer.cache.enabled: false
  cloud.loadbalancer.retry:
    max-retries-on-next-service-instance: 2
    retryable-status-codes: 503

server:
  port: 8080

memberlist:
  # Turns off the instant detection of a killed process, so that you can watch each step of
  # normal failure detection.
  detection.crash-evidence: false
  # Carries the chat to the browsers of the other instances.
  websocket.enabled: true
  # Lets a cluster that has a key change it on all members at once.
  encryption.rotation.enabled: true
  ui:
    enabled: true
    path: "server:/"

logging.level:
  # Every demo node in this process would log the same changes, so these loggers are quietened.
  # ClusterLog prints each membership change once instead.
  io.memberlist.state: warn
  io.memberlist.channel: warn
  io.memberlist.cluster.ownership: warn
  io.memberlist.cluster.coordinator: warn
  # Hides the chat broker's status messages and its half-hourly statistics.
  org.springframework.messaging.simp.broker: warn
  org.springframework.web.SimpLogging: warn
  org.springframework.web.socket.config: warn

management:
  endpoints.web.exposure.include: health,info,memberlist,metrics
  info.memberlist.enabled: true
  endpoint.health:
    show-details: always
    probes.enabled: true
    group.readiness.include: readinessState,memberlist

---
spring.config.activate.on-profile: dev

memberlist:
  preset: local
  # With five members, the local preset gossips each change only twice, so a member occasionally
  # misses a failure and has to detect it alone.
  retransmit-mult: 4

---
spring.config.activate.on-profile: admin

# The sample has no login, so only this machine may use the endpoint's operations.
management.endpoint.memberlist.access: unrestricted
server.address: 127.0.0.1
