package io.memberlist.spring.internal.cache;

import static java.util.stream.Collectors.joining;

import io.memberlist.Memberlist;
import io.memberlist.channel.Gap;
import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.cluster.internal.NodeExecutor;
import io.memberlist.spring.cluster.CacheClearedEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.context.ApplicationEventPublisher;

/** Logs and publishes an event when caches are cleared because they may have missed evictions. */
final class ClearNotices implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private record Notice(String cache, Gap.Cause cause) {}

  private final Object source;
  private final ApplicationEventPublisher publisher;

  /** Calls the listeners, which may block. */
  private final NodeExecutor executor;

  /**
   * The notices not yet published. While one waits, further clears with the same cache and cause
   * add no event.
   */
  private final Set<Notice> waiting = new LinkedHashSet<>();

  ClearNotices(Memberlist node, Object source, ApplicationEventPublisher publisher) {
    this.source = source;
    this.publisher = publisher;
    this.executor = NodeExecutor.open(node, "memberlist.caches.listeners");
  }

  /** Reports that the caches were cleared, without waiting for the listeners. */
  void cleared(List<String> caches, Gap.Cause cause, String reason, Level level) {
    log.atLevel(level)
        .log(
            "Cleared {} {}, which may have missed evictions: {}",
            caches.size() == 1 ? "cache" : "caches",
            caches.stream().collect(joining("', '", "'", "'")),
            reason);
    synchronized (waiting) {
      caches.forEach(cache -> waiting.add(new Notice(cache, cause)));
    }
    executor.execute(this::publishWaiting);
  }

  private void publishWaiting() {
    List<Notice> notices;
    synchronized (waiting) {
      notices = List.copyOf(waiting);
      waiting.clear();
    }
    for (var notice : notices) {
      try (var _ = CodeRun.begin(Runners.ALL)) {
        publisher.publishEvent(new CacheClearedEvent(source, notice.cache, notice.cause));
      } catch (Throwable e) {
        log.error("A listener of CacheClearedEvent failed for cache '{}'", notice.cache, e);
      }
    }
  }

  /** Stops publishing events. */
  @Override
  public void close() {
    executor.close();
  }
}
