package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.eviction.KeyText;

/** A cache that Hibernate changes past Spring, as the evictions of other members reach it. */
interface Region {

  /** The kind of key of an entity or a collection, whose parts are its role and its identifier. */
  String ENTRY = "entry";

  /** The kind of key that names a table, and so outdates the cached queries that read it. */
  String TABLE = "table";

  /** Removes what a key of these kinds names, or throws a {@code RuntimeException}. */
  void evict(KeyText key);

  void clear();
}
