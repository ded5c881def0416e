package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.eviction.KeyText;
import java.util.Set;

/** A cache that Hibernate changes past Spring, as the evictions of other members reach it. */
interface Region {

  /** The kind of key of an entity or a collection, whose parts are its role and its identifier. */
  String ENTRY = "entry";

  /**
   * Like {@link #ENTRY}, with the tenant as a third part. It is a kind of its own so that earlier
   * releases, which would overlook that part, clear the region.
   */
  String TENANT_ENTRY = "tenant-entry";

  /** The kind of key that names a table, and so outdates the cached queries that read it. */
  String TABLE = "table";

  Set<String> KINDS = Set.of(ENTRY, TENANT_ENTRY, TABLE);

  /** Removes what a key of these kinds names, or throws a {@code RuntimeException}. */
  void evict(KeyText key);

  void clear();
}
