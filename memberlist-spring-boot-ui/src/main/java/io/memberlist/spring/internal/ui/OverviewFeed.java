package io.memberlist.spring.internal.ui;

import java.time.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the view of all instances fresh for as long as somebody reads it. Thread-safe. */
final class OverviewFeed {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.ui");

  private static final long REFRESH_MILLIS = 2000;

  /** An older answer was given to an earlier visitor, and says nothing about the present. */
  private static final long VALID_MILLIS = 10_000;

  private static final String PENDING = "{\"pending\":true}";

  private record Answer(String json, long at) {}

  private final OverviewSource source;
  private final Clock clock;
  private volatile @Nullable Answer latest;
  private @Nullable Long askedAt;

  OverviewFeed(OverviewSource source, Clock clock) {
    this.source = source;
    this.clock = clock;
  }

  /** Returns the latest answer without waiting, and asks again if it is time to. */
  synchronized String json() {
    long now = clock.millis();
    if (askedAt == null || Math.abs(now - askedAt) >= REFRESH_MILLIS) {
      askedAt = now;
      var unused = toJson(source.instances()).thenAccept(json -> latest = new Answer(json, now));
    }
    var answer = latest;
    return answer == null || now - answer.at() > VALID_MILLIS ? PENDING : answer.json();
  }

  CompletableFuture<String> ownerJson(String key) {
    return toJson(() -> source.owner().apply(key));
  }

  /** The result never fails: it has a notice instead. */
  private static CompletableFuture<String> toJson(
      Supplier<CompletableFuture<Map<String, Object>>> question) {
    try {
      return question
          .get()
          .orTimeout(VALID_MILLIS, TimeUnit.MILLISECONDS)
          .thenApply(answer -> new JsonWriter().any(answer).toString())
          .exceptionally(OverviewFeed::failed);
    } catch (IllegalArgumentException | RejectedExecutionException refused) {
      return CompletableFuture.completedFuture(notice(String.valueOf(refused.getMessage())));
    } catch (RuntimeException e) {
      return CompletableFuture.completedFuture(failed(e));
    }
  }

  private static String failed(Throwable cause) {
    log.debug("Could not ask the instances for the live page", cause);
    return notice("The instances could not be asked.");
  }

  static String notice(String text) {
    return new JsonWriter().object().field("notice", text).endObject().toString();
  }
}
