package io.memberlist.spring.shortage;

import static net.bytebuddy.matcher.ElementMatchers.is;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.memberlist.internal.guard.CleanThreads;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;

/**
 * Makes the creation of threads fail as at a limit of processes. It reaches the thread that has
 * created it, and all threads that descend from that one. {@link Thread}'s constructor asks each
 * inheritable thread-local of the creator for the child's value, and this one then throws. The
 * product's own threads inherit nothing, so {@link CleanThreads} is instrumented to do the same.
 */
public final class ThreadShortage implements AutoCloseable {

  private static final ThreadLocal<ThreadShortage> INCLUDED =
      new InheritableThreadLocal<>() {
        @Override
        protected ThreadShortage childValue(ThreadShortage shortage) {
          if (shortage != null) {
            shortage.refuseIfShort();
          }
          return shortage;
        }
      };

  static {
    new AgentBuilder.Default()
        .disableClassFormatChanges()
        .with(AgentBuilder.RedefinitionStrategy.RETRANSFORMATION)
        .type(is(CleanThreads.class))
        .transform((type, description, loader, module, domain) ->
            type.visit(Advice.to(NewThread.class).on(named("newThread"))))
        .installOn(ByteBuddyAgent.install());
  }

  static final class NewThread {
    @Advice.OnMethodEnter
    static void enter(
        @Advice.Argument(0) String name,
        @Advice.Argument(value = 1, readOnly = false) Runnable body) {
      body = include(name, body);
    }
  }

  private final ThreadLocal<Boolean> exempt = ThreadLocal.withInitial(() -> false);
  private volatile Predicate<Thread> refusedCreators = creator -> false;
  private final AtomicInteger refusals = new AtomicInteger();

  ThreadShortage() {
    includeCurrentThread();
  }

  /** Refuses a clean thread, or passes the creator's shortage on to it. */
  public static Runnable include(String name, Runnable body) {
    var shortage = INCLUDED.get();
    if (shortage == null) {
      return body;
    }
    if (!name.equals("memberlist-thread-factory")) { // The factory that it calls may be exempt.
      shortage.refuseIfShort();
    }
    return () -> {
      shortage.includeCurrentThread();
      body.run();
    };
  }

  private void refuseIfShort() {
    if (!exempt.get() && refusedCreators.test(Thread.currentThread())) {
      refusals.incrementAndGet();
      throw new OutOfMemoryError("unable to create native thread");
    }
  }

  void includeCurrentThread() {
    INCLUDED.set(this);
  }

  void begin(Predicate<Thread> creators) {
    refusedCreators = creators;
  }

  void end() {
    refusedCreators = creator -> false;
  }

  boolean hasRefused() {
    return refusals.get() > 0;
  }

  /** A refused worker is followed by the thread for the log line that reports it, or by a retry. */
  boolean hasRefusedTwice() {
    return refusals.get() > 1;
  }

  /** Returns a factory that has threads even during the shortage. */
  ThreadFactory exemptFactory() {
    return task -> {
      exempt.set(true);
      try {
        var thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
      } finally {
        exempt.remove();
      }
    };
  }

  @Override
  public void close() {
    end();
    INCLUDED.remove();
  }
}
