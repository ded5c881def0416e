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

# the demo nodes run in the same process: each would tell of each, and ClusterLog prints it once
logging.level.io.memberlist.state: warn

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
