package io.memberlist.cluster.internal.ownership;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.cluster.ManagedOwnership.Status;
import io.memberlist.cluster.internal.ownership.ShardCounts.Conflict;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the log messages about ownership, and remembers what it has logged to avoid repeats. */
final class OwnershipLog {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.cluster.ownership");

  /**
   * How long an instance that has just become ready to own keys may reach fewer than {@code
   * minMembers} instances before a warning is logged. The first instances of an application
   * normally reach too few until the others have started.
   */
  private static final long START_NANOS = Duration.ofSeconds(30).toNanos();

  private final Supplier<String> local;
  private final OwnershipSettings settings;
  private final Map<String, Integer> otherCounts = new HashMap<>();
  private Status status = Status.NOT_READY;
  private long statusSince;
  private boolean mustWarnOfMajority;
  private @Nullable Conflict awaited;
  private boolean warnedOfBytes;

  OwnershipLog(Supplier<String> local, OwnershipSettings settings) {
    this.local = local;
    this.settings = settings;
  }

  void status(Status now, int instances, long nanos) {
    var before = status;
    status = now;
    var application = settings.application();
    if (now == before) {
      return;
    }
    statusSince = nanos;
    mustWarnOfMajority = now == Status.NO_MAJORITY && before == Status.NOT_READY;
    if (now == Status.OWNING) {
      log.info(
          "{} owns its share of the keys of {}; instances: {}",
          local.get(),
          application,
          instances);
    } else if (now == Status.NO_MAJORITY) {
      noMajority(mustWarnOfMajority ? log::info : log::warn);
    } else if (before == Status.OWNING && awaited != null) {
      log.debug("{} has given up its keys", local.get());
    } else if (before == Status.OWNING && now == Status.TAKING_OVER) {
      log.warn("{} was paused, and owns no keys until the others have confirmed it", local.get());
    } else if (before == Status.OWNING) {
      log.info("{} has given up its keys, because it is no longer ready", local.get());
    }
  }

  void tick(long nanos) {
    if (mustWarnOfMajority && nanos - statusSince >= START_NANOS) {
      mustWarnOfMajority = false;
      noMajority(log::warn);
    }
  }

  private void noMajority(Consumer<String> line) {
    line.accept(
        "%s owns no keys until it is in touch with %s instances of %s, itself included (min-members)"
            .formatted(local.get(), settings.minMembers(), settings.application()));
  }

  /**
   * Logs a warning when this instance starts to wait, owning nothing, because a peer uses a
   * different number of shards.
   *
   * @param conflict the disagreement with that peer, or null if this instance is not waiting
   */
  void waiting(@Nullable Conflict conflict) {
    if (conflict != null && awaited == null) {
      log.warn(
          "The shards \"{}\" have a count of {} on {} and of {} on {}. So that none has two owners,"
              + " {} waits and owns no keys or shards until no instance with the other count is"
              + " ready. Finish the rollout, or roll it back",
          conflict.own().name(),
          conflict.own().count(),
          local.get(),
          conflict.otherCount(),
          escape(conflict.instance()),
          local.get());
    }
    awaited = conflict;
  }

  void unanswered(String application, List<String> members) {
    log.warn(
        "{} have not said within 5 s whether they own keys of {}; {} goes on without them",
        escape(members.toString()),
        application,
        local.get());
  }

  /**
   * Warns if this instance and {@code sender} disagree on the number of shards in a set, and so
   * compute different owners. The sender belongs to another application, whose shard owners this
   * instance looks up.
   */
  void compare(String sender, List<ShardSet> theirs, List<ShardSet> ours) {
    for (var own : ours) {
      for (var other : theirs) {
        if (own.name().equals(other.name())
            && own.count() != other.count()
            && !Integer.valueOf(other.count()).equals(otherCounts.put(own.name(), other.count()))) {
          log.warn(
              "The shards \"{}\" have a count of {} on {} and of {} on {}, which owns some of them, so"
                  + " they name different owners. Use the owners' count",
              own.name(),
              own.count(),
              local.get(),
              other.count(),
              escape(sender));
        }
      }
    }
  }

  void unreadable(String sender, IOException cause) {
    if (!warnedOfBytes) {
      warnedOfBytes = true;
      log.warn(
          "An announcement of {} cannot be read and is ignored: {}",
          escape(sender),
          escape(cause.toString()));
    }
  }

  /** Explains why the application was told that it owns nothing. Any thread may call this. */
  void askedEarly() {
    log.info(
        "isMine or mine() was called before {} first owned keys of {}, so the answer was that it"
            + " owns nothing. That is normal at startup. Start long-running work on"
            + " OwnershipChangedEvent, or without Spring in the ownership's listener",
        local.get(),
        settings.application());
  }
}
