package io.memberlist.spring.internal.instances;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.config.TestMode;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Tells whether an instance that started alone, as in a test, is still the only one of its
 * application. While it is, it runs jobs and owns keys without agreement from others. So in a test
 * it is the coordinator and owner at once, and remains so after a breakpoint or a jump in virtual
 * time.
 */
public final class SoleInstance {

  private volatile boolean hasRun;

  private SoleInstance() {}

  /** Returns null unless the instance starts alone. */
  public static @Nullable SoleInstance in(Environment environment) {
    return TestMode.startsAlone(environment) ? new SoleInstance() : null;
  }

  /** Returns whether the node has yet to start, or runs and lists no other instance. */
  public boolean isAlone(Memberlist node) {
    if (node.status() != Memberlist.Status.RUNNING) {
      return node.status() == Memberlist.Status.STOPPED && !hasRun;
    }
    hasRun = true;
    var local = node.node(node.config().name()).orElse(null);
    return local != null
        && node.members().stream()
            .filter(member -> !member.name().equals(local.name()))
            .noneMatch(member -> ApplicationInstances.same(local, member));
  }
}
