package io.memberlist.spring.internal.cache;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.internal.config.checks.CheckedProperties;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties {@code memberlist.cache-eviction.*}: sharing cache evictions between instances. */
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
   * Exact names of the caches whose evictions are not shared, because they hold the only copy of
   * their data, such as counters, codes or revoked tokens. A shared cache may be emptied at any
   * time.
   */
  private Set<String> exclude = new LinkedHashSet<>();

  /**
   * Bean names of cache managers whose store is shared by all instances. Evictions received from
   * other instances are not applied to their caches. Redis, Hazelcast and Couchbase are recognised
   * automatically. For Hibernate's cache of an unknown kind, name its EntityManagerFactory.
   */
  private Set<String> sharedStoreManagers = new LinkedHashSet<>();

  /**
   * Bean names of cache managers whose caches are local although the starter does not know their
   * class, as behind a tracing decorator. They get evictions on a thread of the starter, so name no
   * manager whose caches need a tenant or a request.
   */
  private Set<String> localManagers = new LinkedHashSet<>();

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

  public Set<String> getLocalManagers() {
    return localManagers;
  }

  public void setLocalManagers(Set<String> localManagers) {
    this.localManagers = localManagers;
  }

  @Override
  public List<Violation> violations() {
    return List.of();
  }
}
