package io.memberlist.internal.guard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Creates daemon threads that take neither inheritable thread-locals nor the context class loader
 * from their creator. That may be a web request, and applications keep their tenant or user in such
 * values, so a thread that inherited them would run everybody's callbacks as that request's.
 *
 * <p>They are platform threads, because a virtual one waits for as long as the application's own
 * virtual threads compute on all carriers.
 *
 * @param loader the context class loader of the threads. It is always set, because Java would
 *     otherwise give them the system's, which lacks the classes of a fat jar or a WAR.
 */
public record CleanThreads(@Nullable ClassLoader loader) {

  /** Returns an instance whose threads get the caller's present context class loader. */
  public static CleanThreads withCurrentLoader() {
    return new CleanThreads(Thread.currentThread().getContextClassLoader());
  }

  /** Creates an unstarted thread. */
  public Thread newThread(String name, Runnable body) {
    var thread = new Thread(null, body, name, 0, false);
    thread.setContextClassLoader(loader);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns a factory of threads that all have this name. */
  public ThreadFactory named(String name) {
    return body -> newThread(name, body);
  }

  /** Returns a factory of threads named {@code memberlist-<node>-<role>}. */
  public ThreadFactory named(String node, String role) {
    return named("memberlist-" + node + "-" + role);
  }

  /** Returns a factory of threads whose names are the prefix and a number, counted from 1. */
  public ThreadFactory numbered(String prefix) {
    var numbers = new AtomicInteger();
    return body -> newThread(prefix + numbers.incrementAndGet(), body);
  }

  /**
   * Returns a factory that calls another on a short-lived clean thread, so that its threads have
   * nothing to inherit but the class loader. This is for an application's factory.
   */
  public ThreadFactory isolate(ThreadFactory factory) {
    return body -> {
      try {
        return CompletableFuture.supplyAsync(
                () -> factory.newThread(body),
                call -> newThread("memberlist-thread-factory", call).start())
            .join();
      } catch (CompletionException e) {
        if (e.getCause() instanceof Error error) {
          throw error; // Callers recognise a shortage of threads by its OutOfMemoryError.
        }
        throw e.getCause() instanceof RuntimeException failure ? failure : e;
      }
    };
  }
}
