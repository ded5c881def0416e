package io.memberlist.spring.internal.node;

import io.memberlist.internal.guard.CleanThreads;
import java.util.concurrent.ThreadFactory;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/** Creates threads for blocking work, using virtual threads if the application enables them. */
public final class WorkerThreads {

  private WorkerThreads() {}

  /**
   * Like {@link #of(CleanThreads, Environment, String, String)}, with the caller's class loader.
   */
  static ThreadFactory of(Environment environment, String node, String role) {
    return of(CleanThreads.withCurrentLoader(), environment, node, role);
  }

  /** Returns a factory of daemon threads named {@code memberlist-<node>-<role>}. */
  public static ThreadFactory of(
      CleanThreads clean, Environment environment, String node, String role) {
    var name = "memberlist-" + node + "-" + role;
    if (!areVirtual(environment)) {
      return clean.named(name);
    }
    var virtual = new VirtualThreadTaskExecutor(name).getVirtualThreadFactory();
    return clean.isolate(task -> {
      var thread = virtual.newThread(task);
      thread.setName(name);
      return thread;
    });
  }

  /** Returns whether the application has enabled virtual threads, and its Java has them. */
  static boolean areVirtual(Environment environment) {
    return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false)
        && Runtime.version().feature() >= 21;
  }
}
