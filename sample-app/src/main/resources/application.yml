spring:
  application.name: sample
  # members are known without asking anybody, so nothing needs a cache
  cloud.loadbalancer.cache.enabled: false
  cloud.loadbalancer.retry:
    max-retries-on-next-service-instance: 2
    retryable-status-codes: 503

server:
  port: 8080

memberlist:
  # a killed process would be declared failed at once: here one is to see how the others come to that
  detection.crash-evidence: false
  ui:
    enabled: true
    path: /

logging.level:
  # the demo nodes run in the same process: each would tell of each, and ClusterLog prints it once
  io.memberlist.state: warn
  io.memberlist.channel: warn
  io.memberlist.cluster.ownership: warn
  io.memberlist.cluster.coordinator: warn
  # Spring would print the state of the chat's broker, and its statistics every half hour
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
  # the preset sends a rumour twice: now and then one of five members misses a death and finds out alone
  retransmit-mult: 4

---
spring.config.activate.on-profile: admin

management.endpoint.memberlist.access: unrestricted
