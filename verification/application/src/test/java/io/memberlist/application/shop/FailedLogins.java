package io.memberlist.application.shop;

import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Component;

/** A cache that is the only store of its counters, and is therefore excluded from eviction. */
@Component
class FailedLogins {

  @Cacheable("failed-logins")
  public int of(String user) {
    return 0;
  }

  @CachePut(cacheNames = "failed-logins", key = "#user")
  public int set(String user, int count) {
    return count;
  }
}
