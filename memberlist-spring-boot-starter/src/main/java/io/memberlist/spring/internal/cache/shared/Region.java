package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.eviction.KeyText;
import java.util.Set;

/**
 * A region of Hibernate's second-level cache, to which evictions from other members are applied.
 */
public interface Region {

  /**
   * The key kind for an entity or collection. The key's parts are Hibernate's role name and the
   * identifier.
   */
  String ENTRY = "entry";

  /** Like {@link #ENTRY}, with the tenant as a third part. */
  String TENANT_ENTRY = "tenant-entry";

  /** The key kind for a table name. Evicting such a key invalidates the table's cached queries. */
  String TABLE = "table";

  Set<String> KINDS = Set.of(ENTRY, TENANT_ENTRY, TABLE);

  /** Evicts a key of one of the {@link #KINDS}, or throws a {@code RuntimeException}. */
  void evict(KeyText key);

  void clear();
}
