package io.memberlist.spring.internal.node.delegates;

import io.memberlist.MemberlistException;
import io.memberlist.VetoException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One delegate of the application, with the name by which its failures are reported. Logging is
 * rate-limited because peers control how often delegates are called.
 */
final class DelegateBean<T> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.delegates");
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Class<T> type;
  private final T target;
  private final String name;
  private int suppressedFailures;
  private long nextLogNanos = System.nanoTime();

  /**
   * Wraps a delegate under its name in {@code beans}, or under its class name if it is not there.
   */
  DelegateBean(Class<T> type, T target, Map<String, T> beans) {
    this.type = type;
    this.target = target;
    this.name =
        beans.keySet().stream()
            .filter(beanName -> beans.get(beanName) == target)
            .findFirst()
            .orElse(target.getClass().getName());
  }

  String name() {
    return name;
  }

  T target() {
    return target;
  }

  /** Calls the delegate and logs a failure, so that the next delegate still runs. */
  void run(String method, Consumer<T> call) {
    try {
      call.accept(target);
    } catch (Throwable e) {
      logFailure(method, e);
    }
  }

  /** Returns the delegate's result, or null after logging a failure. */
  <R> @Nullable R getOrNull(String method, Function<T, R> call) {
    try {
      return call.apply(target);
    } catch (Throwable e) {
      logFailure(method, e);
      return null;
    }
  }

  /** Calls a delegate that may veto. Any other failure is logged and counts as a veto, too. */
  void runOrVeto(String method, Consumer<T> call) {
    try {
      call.accept(target);
    } catch (VetoException e) {
      throw new VetoException(String.valueOf(e.getMessage()), "bean '" + name + "'");
    } catch (Throwable e) {
      logFailure(method, e);
      throw new VetoException(e.toString(), "bean '" + name + "'");
    }
  }

  /** Wraps a failure in an exception that names this bean. */
  MemberlistException wrapFailure(String method, Throwable failure) {
    return new MemberlistException(this + ", " + method + ", failed: " + failure, failure);
  }

  private synchronized void logFailure(String method, Throwable failure) {
    long now = System.nanoTime();
    if (now - nextLogNanos < 0) {
      suppressedFailures++;
      return;
    }
    var suppressed =
        suppressedFailures == 0
            ? ""
            : " (and " + suppressedFailures + " more times since the last report)";
    log.error("{} failed in {}{}", toString(), method, suppressed, failure);
    suppressedFailures = 0;
    nextLogNanos = now + LOG_INTERVAL_NANOS;
  }

  @Override
  public String toString() {
    return type.getSimpleName() + " bean '" + name + "'";
  }
}
