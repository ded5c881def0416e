package io.memberlist.spring.internal.lifecycle;

import io.memberlist.Memberlist;

/** Nothing calls this. It exists because a released class has it among its interfaces. */
public interface NodeKeeper {

  /** Returns false, because the node outlives background tasks without a feature's help. */
  boolean keepForBackgroundTasks(Memberlist node);
}
