package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
import io.memberlist.channel.Audience;
import io.memberlist.channel.Channel;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.time.Duration;
import java.util.List;

/**
 * Sends events to the other instances of one application, and reports them as lost if it is known
 * that no member, not even the local one, runs it. Members that announce no application name also
 * get the events, and filter them. Thread-safe.
 */
final class TargetApplication {

  /** How long a node that is alone gets to join, before it warns of an unknown application. */
  private static final Duration TIME_TO_JOIN = Duration.ofSeconds(10);

  private final String application;
  private final Memberlist node;
  private final Channel channel;
  private final EventLosses losses;
  private final Audience audience;
  private long checkedVersion = -1;
  private boolean seen;
  private boolean absent;
  private boolean warningDue;

  TargetApplication(String application, Memberlist node, Channel channel, EventLosses losses) {
    this.application = application;
    this.node = node;
    this.channel = channel;
    this.losses = losses;
    this.audience =
        channel.to(each ->
            !each.name().equals(node.config().name())
                && ApplicationInstances.mayRun(application, each));
  }

  /**
   * Sends an event.
   *
   * @param own whether the publisher is itself an instance of the application
   */
  synchronized void send(String event, byte[] bytes, boolean own) {
    audience.send(bytes);
    if (!own && isAbsent()) {
      losses.lost(
          Outcome.UNSENT,
          1,
          "Cluster event '{}' is addressed to application '{}', which no member runs",
          event,
          application);
    }
  }

  /**
   * Returns whether the application is known to have no other instance. If none has ever been seen,
   * this returns false while the node is alone or some member announces no application name.
   */
  private boolean isAbsent() {
    long version = node.membershipVersion();
    if (version == checkedVersion && version != 0) {
      return absent;
    }
    var names = namesOfOthers();
    boolean present = names.stream().anyMatch(application::equalsIgnoreCase);
    seen |= present;
    absent = !present && (seen || !(names.isEmpty() || names.contains("")));
    if (!present && !absent && checkedVersion < 0) {
      warningDue = true;
      channel.schedule(names.isEmpty() ? TIME_TO_JOIN : Duration.ZERO, this::warnUnlessFound);
    }
    checkedVersion = version;
    return absent;
  }

  /** Logs the pending warning of an unknown application, unless an instance of it has turned up. */
  synchronized void warnUnlessFound() {
    if (warningDue && !seen && namesOfOthers().stream().noneMatch(application::equalsIgnoreCase)) {
      losses.warn(
          "A cluster event is addressed to application '{}', but no member announces that name",
          application);
    }
    warningDue = false;
  }

  /** Returns the application of each other member, or an empty name if it announces none. */
  private List<String> namesOfOthers() {
    var local = node.config().name();
    return node.members().stream()
        .filter(each -> !each.name().equals(local))
        .map(each -> each.tags().getOrDefault(ServiceTags.APP, ""))
        .toList();
  }
}
