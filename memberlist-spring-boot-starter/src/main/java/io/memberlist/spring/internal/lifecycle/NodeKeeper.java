package io.memberlist.spring.internal.lifecycle;

import io.memberlist.Memberlist;

/**
 * Unused. It remains for compatibility, because the released {@code CacheEvictions} implements it.
 */
public interface NodeKeeper {

  /**
   * Returns false. It is obsolete, since {@link LastDisposable} keeps the node up for background
   * tasks.
   */
  boolean keepForBackgroundTasks(Memberlist node);
}
