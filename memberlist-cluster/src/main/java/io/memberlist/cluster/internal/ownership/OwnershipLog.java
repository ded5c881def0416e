package io.memberlist.cluster.internal.ownership;

import io.memberlist.cluster.ManagedOwnership.Status;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log lines of an ownership. It remembers what it has said, so that nothing repeats. */
final class OwnershipLog {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.cluster.ownership");

  private final Supplier<String> local;
  private final OwnershipSettings settings;
  private final Map<String, Integer> otherCounts = new HashMap<>();
  private Status status = Status.NOT_READY;
  private boolean warnedOfBytes;

  OwnershipLog(Supplier<String> local, OwnershipSettings settings) {
    this.local = local;
    this.settings = settings;
  }

  void status(Status now, int instances) {
    var before = status;
    status = now;
    var application = settings.application();
    if (now == before) {
      return;
    }
    if (now == Status.OWNING) {
      log.info(
          "{} owns its share of the keys of {}; instances: {}",
          local.get(),
          application,
          instances);
    } else if (now == Status.NO_MAJORITY) {
      log.warn(
          "{} owns no keys until it is in touch with {} instances of {}, itself included"
              + " (min-members)",
          local.get(),
          settings.minMembers(),
          application);
    } else if (before == Status.OWNING && now == Status.TAKING_OVER) {
      log.warn("{} was paused, and owns no keys until the others have confirmed it", local.get());
    } else if (before == Status.OWNING) {
      log.info("{} has given up its keys, because it is no longer ready", local.get());
    }
  }

  void unanswered(String application, List<String> members) {
    log.warn(
        "{} have not said within 5 s whether they own keys of {}; {} goes on without them",
        members,
        application,
        local.get());
  }

  void compare(String sender, List<ShardSet> theirs, List<ShardSet> ours) {
    for (var own : ours) {
      for (var other : theirs) {
        if (own.name().equals(other.name())
            && own.count() != other.count()
            && !Integer.valueOf(other.count()).equals(otherCounts.put(own.name(), other.count()))) {
          log.error(
              "The shards \"{}\" have a count of {} on {} and of {} on {}, so some have two owners"
                  + " and some have none. Use one count on all instances",
              own.name(),
              own.count(),
              local.get(),
              other.count(),
              sender);
        }
      }
    }
  }

  void unreadable(String sender, IOException cause) {
    if (!warnedOfBytes) {
      warnedOfBytes = true;
      log.warn("An announcement of {} cannot be read and is ignored: {}", sender, cause.toString());
    }
  }
}
