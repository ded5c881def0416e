package io.memberlist.internal.log;

import io.memberlist.internal.log.LogEvent.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/** Holds the loggers of a node, one for each area. */
public final class Logs {

  private final RateLimitedLog state;
  private final RateLimitedLog probe;
  private final RateLimitedLog gossip;
  private final RateLimitedLog pushPull;
  private final RateLimitedLog transport;
  private final RateLimitedLog security;
  private final RateLimitedLog channel;
  private final RateLimitedLog foreignTraffic;
  private final MemberLog members;

  /**
   * Creates loggers that write to SLF4J.
   *
   * @param clock a monotonic clock in nanoseconds
   */
  public Logs(LongSupplier clock) {
    this(
        clock,
        area -> new RateLimitedLog.Process(LoggerFactory.getLogger("io.memberlist." + area)));
  }

  /** Creates loggers that write to the given sink of each area. */
  public Logs(LongSupplier clock, Function<String, RateLimitedLog.Sink> sinks) {
    Function<String, RateLimitedLog> log = area -> new RateLimitedLog(sinks.apply(area), clock);
    state = log.apply("state");
    probe = log.apply("probe");
    gossip = log.apply("gossip");
    pushPull = log.apply("pushpull");
    transport = log.apply("transport");
    security = log.apply("security");
    channel = log.apply("channel");
    foreignTraffic = log.apply("transport");
    members = new MemberLog(state, clock);
  }

  /** Returns the log for changes in the state of members and of this node. */
  public RateLimitedLog state() {
    return state;
  }

  public RateLimitedLog probe() {
    return probe;
  }

  public RateLimitedLog gossip() {
    return gossip;
  }

  public RateLimitedLog pushPull() {
    return pushPull;
  }

  /** Returns the log for packets, streams and addresses. */
  public RateLimitedLog transport() {
    return transport;
  }

  /** Returns the log for wrong labels and keys. */
  public RateLimitedLog security() {
    return security;
  }

  public RateLimitedLog channel() {
    return channel;
  }

  /**
   * Logs traffic of another protocol, once a minute for each host. These lines have a rate limit of
   * their own, so that a port scan cannot crowd out important ones.
   *
   * @param host the sender without its port, which differs for each connection
   * @param kind {@code stream} or {@code packet}
   * @param protocol the protocol that the sender seems to speak
   */
  public void foreignTraffic(String host, String kind, String protocol) {
    foreignTraffic.logWithKey(
        host, Level.INFO, "Ignored a " + kind + " from " + host + " that looks like " + protocol);
  }

  /** Writes a line of the protocol to the log of its area. */
  public void write(LogEvent event) {
    if (state.isRateLimited() && MemberLog.accepts(event)) {
      members.write(event);
      return;
    }
    var area =
        switch (event.area()) {
          case "probe" -> probe;
          case "gossip" -> gossip;
          case "pushpull" -> pushPull;
          case "security" -> security;
          default -> state;
        };
    area.write(event);
  }

  /** Returns the log of members that join, leave or fail. */
  public MemberLog members() {
    return members;
  }

  /**
   * Logs members that join, leave or fail. The first few in a minute get a line each. The rest are
   * summarised every few seconds instead of dropped, because whole clusters start and stop at once,
   * and an attacker can invent members.
   */
  public static final class MemberLog {

    private static final long WINDOW_NANOS = 60_000_000_000L;
    private static final int MAX_LINES = 20;
    private static final int MAX_NAMES = 10;

    private final RateLimitedLog log;
    private final LongSupplier clock;
    private final Map<String, Summary> suppressed = new LinkedHashMap<>();
    private long windowStart;
    private int lines;

    MemberLog(RateLimitedLog log, LongSupplier clock) {
      this.log = log;
      this.clock = clock;
      this.windowStart = clock.getAsLong();
    }

    /** Returns whether the event is about a member that joined, left or failed. */
    static boolean accepts(LogEvent event) {
      return event.area().equals("state") && event.attributes().containsKey("state");
    }

    /** Writes the line, or saves the member's name for {@link #flush}. */
    void write(LogEvent event) {
      if (tryAcquire(event)) {
        log.logUnlimited(event.level(), event.text(), event.attributes());
      }
    }

    private synchronized boolean tryAcquire(LogEvent event) {
      long now = clock.getAsLong();
      if (now - windowStart >= WINDOW_NANOS) {
        windowStart = now;
        lines = 0;
      }
      if (lines < MAX_LINES && suppressed.isEmpty()) {
        lines++;
        return true;
      }
      suppressed
          .computeIfAbsent(event.attributes().getOrDefault("state", ""), state -> new Summary())
          .add(event.attributes().getOrDefault("node", ""), event.level());
      return false;
    }

    /** Logs the summaries. The node calls this every few seconds, and at shutdown. */
    public void flush() {
      drain()
          .forEach((state, summary) ->
              log.logUnlimited(summary.level, summary.text(state), Map.of("state", state)));
    }

    private synchronized Map<String, Summary> drain() {
      var drained = new LinkedHashMap<>(suppressed);
      suppressed.clear();
      return drained;
    }

    /** The members that reached the same state without getting a line of their own. */
    private static final class Summary {
      private final List<String> names = new ArrayList<>();
      private int count;
      private Level level = Level.INFO;

      private void add(String name, Level ofLine) {
        count++;
        if (ofLine.compareTo(level) > 0) {
          level = ofLine;
        }
        if (names.size() < MAX_NAMES) {
          names.add(name);
        }
      }

      private String text(String state) {
        var verb = state.equals("alive") ? "joined" : state.equals("left") ? "left" : "failed";
        var more = count > names.size() ? ", ..." : "";
        var nodes = count == 1 ? " more node " : " more nodes ";
        return count + nodes + verb + ": " + String.join(", ", names) + more;
      }
    }
  }
}
