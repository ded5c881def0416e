package io.memberlist.spring.autoconfigure.cluster;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.autoconfigure.CheckedProperties;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties {@code memberlist.cache-eviction.*}: removals from caches on all members. */
@ConfigurationProperties("memberlist.cache-eviction")
public class MemberlistCacheEvictionProperties implements CheckedProperties {

  /** Whether removals from local caches are repeated on the other instances of this application. */
  private boolean enabled = false;

  /**
   * Exact names of the caches whose evictions are repeated on all members that list them too.
   * Default: all local caches, among the instances of this application.
   */
  private Set<String> caches = new LinkedHashSet<>();

  /**
   * Exact names of the caches that stay on this instance, because they are the only store of
   * something, such as counters, codes or revoked tokens. A shared cache may be emptied at any
   * time.
   */
  private Set<String> exclude = new LinkedHashSet<>();

  /**
   * Bean names of cache managers whose store all instances use, so that receivers leave their
   * caches alone. Redis, Hazelcast and Couchbase are recognised without it.
   */
  private Set<String> sharedStoreManagers = new LinkedHashSet<>();

  public boolean isEnabled() {
    return enabled;
  }

  public void setEnabled(boolean enabled) {
    this.enabled = enabled;
  }

  public Set<String> getCaches() {
    return caches;
  }

  public void setCaches(Set<String> caches) {
    this.caches = caches;
  }

  public Set<String> getExclude() {
    return exclude;
  }

  public void setExclude(Set<String> exclude) {
    this.exclude = exclude;
  }

  public Set<String> getSharedStoreManagers() {
    return sharedStoreManagers;
  }

  public void setSharedStoreManagers(Set<String> sharedStoreManagers) {
    this.sharedStoreManagers = sharedStoreManagers;
  }

  @Override
  public List<Violation> violations() {
    return List.of();
  }
}
