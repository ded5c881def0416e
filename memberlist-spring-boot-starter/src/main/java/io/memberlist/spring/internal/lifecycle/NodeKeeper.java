package io.memberlist.spring.internal.lifecycle;

import io.memberlist.Memberlist;

/** A singleton that may still need the node after the lifecycle's shutdown phase. */
public interface NodeKeeper {

  /**
   * Takes over the shutdown of the node while the context closes, if tasks may still use it.
   *
   * @return false if the caller is to shut the node down now
   */
  boolean keepForBackgroundTasks(Memberlist node);
}
