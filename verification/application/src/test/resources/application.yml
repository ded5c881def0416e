spring:
  application.name: shop
  main.banner-mode: "off"
  lifecycle.timeout-per-shutdown-phase: 5m
  cache.type: caffeine
  jpa:
    open-in-view: false
    properties.hibernate:
      cache.use_second_level_cache: true
      cache.region.factory_class: jcache
      javax.cache.missing_cache_strategy: create
server:
  address: 127.0.0.1
  port: 0
management.endpoints.web.exposure.include: health, memberlist
memberlist:
  bind-addr: 127.0.0.1
  bind-port: 0
  secret-key: ${GOSSIP_KEY}
  join.jdbc:
    enabled: true
    initialize-schema: always
  cache-eviction:
    enabled: true
    exclude: failed-logins
  websocket.enabled: true
