package io.memberlist.spring.internal.overview;

import io.memberlist.Memberlist;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** Collects and merges the reports of the instances. It is created for the first question. */
final class Survey {

  private static final int MAX_KEY_LENGTH = 1000;

  private final Overview overview;
  private final Memberlist node;
  private final Supplier<Optional<ManagedOwnership>> ownership;
  private final LocalReport local;
  private final FailedMembers failed;
  private final HeldJobs heldJobs = new HeldJobs();

  /** The latest query of all instances. Concurrent callers share its result. */
  private @Nullable CompletableFuture<Map<String, Object>> current;

  Survey(
      Overview overview,
      Memberlist node,
      ConfigurableApplicationContext context,
      Supplier<Optional<ManagedOwnership>> ownership,
      FailedMembers failed) {
    this.overview = overview;
    this.node = node;
    this.ownership = ownership;
    this.failed = failed;
    local = new LocalReport(node, context, ownership);
  }

  /** Returns this instance's report for another that asks. */
  byte[] answer(String key) {
    return local.bytes(key);
  }

  synchronized CompletableFuture<Map<String, Object>> instances() {
    if (current == null || current.isDone() || node.status() == Memberlist.Status.STOPPED) {
      var notice = whyAlone();
      current = ask(notice == null, "").thenApply(merged -> describe(merged, notice));
    }
    return current.copy();
  }

  private Map<String, Object> describe(MergedReports merged, @Nullable String notice) {
    return Fields.of("application", overview.application())
        .and("local", overview.name())
        .and("notice", notice)
        .and("problems", merged.problems(overview.name(), now(), Instant.now()))
        .and("instances", merged.instances())
        .and("replaced", merged.replaced())
        .and("jobs", merged.jobs())
        .and("caches", merged.caches())
        .and("settings", merged.settings())
        .and("ownership", merged.usesOwnership())
        .and("advice", overview.advice())
        .and("adviceUnseen", overview.adviceUnseen())
        .toMap();
  }

  CompletableFuture<Map<String, Object>> owner(String key) {
    if (key.isEmpty() || key.length() > MAX_KEY_LENGTH) {
      throw new IllegalArgumentException(
          "The key has %d characters, but must have 1 to %d."
              .formatted(key.length(), MAX_KEY_LENGTH));
    }
    boolean others = ownership.get().isEmpty() && whyAlone() == null;
    return ask(others, key).thenApply(merged -> merged.owners(key));
  }

  private CompletableFuture<MergedReports> ask(boolean askOthers, String key) {
    var channel = overview.channel();
    var others = askOthers ? overview.otherInstances() : List.<String>of();
    var asked =
        channel == null || others.isEmpty()
            ? CompletableFuture.completedFuture(Map.<String, Reply>of())
            : channel.ask(others, key);
    var own = Reply.of(local.bytes(key));
    return asked.thenApply(replies -> {
      var all = new HashMap<>(replies);
      all.put(overview.name(), own);
      var failures = failed.update();
      var remembered = askOthers ? heldJobs.update(all, failures) : List.<JobStatus>of();
      return new MergedReports(all, failures, remembered, overview::isOtherInstance);
    });
  }

  /** Returns why the other instances cannot be queried, or null if they can. */
  private @Nullable String whyAlone() {
    var channel = overview.channel();
    if (channel == null || node.status() == Memberlist.Status.STOPPED) {
      var reason = channel == null ? "has no channel for asking" : "is not running";
      return "Only this instance is shown, because its node " + reason + ".";
    }
    return null;
  }

  /** Returns the node's time, or the system time if the node is stopped or has no channel. */
  private Instant now() {
    var channel = overview.channel();
    var now = channel == null ? Instant.EPOCH : channel.now();
    return now.equals(Instant.EPOCH) ? Instant.now() : now;
  }
}
