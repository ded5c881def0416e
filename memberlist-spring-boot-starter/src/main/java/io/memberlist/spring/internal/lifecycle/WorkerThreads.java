package io.memberlist.spring.internal.lifecycle;

import java.util.concurrent.ThreadFactory;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/** Creates threads for blocking work, using virtual threads if the application enables them. */
public final class WorkerThreads {

  private WorkerThreads() {}

  /** Returns a factory of daemon threads named {@code memberlist-<node>-<role>}. */
  public static ThreadFactory of(Environment environment, String node, String role) {
    var name = "memberlist-" + node + "-" + role;
    var factory = factory(environment, name);
    return task -> {
      var thread = factory.newThread(task);
      thread.setName(name);
      return thread;
    };
  }

  /** Returns whether the application has enabled virtual threads, and its Java has them. */
  public static boolean areVirtual(Environment environment) {
    return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false)
        && Runtime.version().feature() >= 21;
  }

  private static ThreadFactory factory(Environment environment, String name) {
    if (areVirtual(environment)) {
      return new VirtualThreadTaskExecutor(name).getVirtualThreadFactory();
    }
    return task -> {
      var thread = new Thread(task);
      thread.setDaemon(true);
      return thread;
    };
  }
}
