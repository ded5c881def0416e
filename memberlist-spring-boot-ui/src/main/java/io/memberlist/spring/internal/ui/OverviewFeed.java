package io.memberlist.spring.internal.ui;

import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one node's view of all instances fresh for as long as somebody reads it. Thread-safe. */
final class OverviewFeed {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.ui");

  private static final long REFRESH_MILLIS = 2000;

  /** An older answer was given to an earlier visitor, and says nothing about the present. */
  private static final long VALID_MILLIS = 10_000;

  private static final String PENDING = "{\"pending\":true}";

  /** The names of the node's members, and of the failed ones that it still expects. */
  record Roster(Set<String> members, Set<String> missing) {}

  private record Answer(Supplier<Map<String, Object>> overview, long at) {}

  /** An answer as JSON, which holds until the roster changes. */
  private record Written(Answer answer, Roster roster, String json) {}

  private final OverviewSource source;
  private final Clock clock;
  private volatile @Nullable Answer latest;
  private @Nullable Long askedAt;
  private @Nullable Written written;

  OverviewFeed(OverviewSource source, Clock clock) {
    this.source = source;
    this.clock = clock;
  }

  boolean reads(OverviewSource other) {
    return source.equals(other);
  }

  /**
   * Returns the latest answer without waiting. Asks again if it is time to, or if the roster has
   * changed, because a page shows both side by side.
   */
  synchronized String json(Roster roster) {
    long now = clock.millis();
    boolean changed = written != null && !written.roster().equals(roster);
    if (changed || askedAt == null || Math.abs(now - askedAt) >= REFRESH_MILLIS) {
      askedAt = now;
      var unused =
          ask(source.instances(), notice -> () -> notice)
              .thenAccept(overview -> latest = new Answer(overview, now));
    }
    var answer = latest;
    if (answer == null || now - answer.at() > VALID_MILLIS) {
      written = null;
      return PENDING;
    }
    if (written == null || changed || !written.answer().equals(answer)) {
      written = new Written(answer, roster, toJson(answer.overview().get()));
    }
    return written.json();
  }

  CompletableFuture<String> ownerJson(String key) {
    return ask(() -> source.owner().apply(key), notice -> notice).thenApply(OverviewFeed::toJson);
  }

  /** The result never fails: it is made from a notice instead. */
  private static <T> CompletableFuture<T> ask(
      Supplier<CompletableFuture<T>> question, Function<Map<String, Object>, T> instead) {
    try {
      return question
          .get()
          .orTimeout(VALID_MILLIS, TimeUnit.MILLISECONDS)
          .exceptionally(cause -> instead.apply(failed(cause)));
    } catch (IllegalArgumentException | RejectedExecutionException refused) {
      return CompletableFuture.completedFuture(
          instead.apply(notice(String.valueOf(refused.getMessage()))));
    } catch (RuntimeException e) {
      return CompletableFuture.completedFuture(instead.apply(failed(e)));
    }
  }

  private static Map<String, Object> failed(Throwable cause) {
    log.debug("Could not ask the instances for the live page", cause);
    return notice("The instances could not be asked.");
  }

  static Map<String, Object> notice(String text) {
    return Map.of("notice", text);
  }

  static String toJson(Map<String, Object> answer) {
    return new JsonWriter().any(answer).toString();
  }
}
