package io.memberlist.internal.log;

import io.memberlist.internal.log.LogEvent.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/** The loggers of a node, one for each area. */
public final class Logs {

  private final RateLimitedLog state;
  private final RateLimitedLog probe;
  private final RateLimitedLog gossip;
  private final RateLimitedLog pushPull;
  private final RateLimitedLog transport;
  private final RateLimitedLog security;
  private final RateLimitedLog foreignTraffic;
  private final MemberLog members;

  /**
   * Creates loggers that write to SLF4J.
   *
   * @param clock monotonic, nanoseconds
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
    foreignTraffic = log.apply("transport");
    members = new MemberLog(state, clock);
  }

  /** What happens to members and to this node. */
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

  /** Packets, streams and addresses. */
  public RateLimitedLog transport() {
    return transport;
  }

  /** Labels and keys. */
  public RateLimitedLog security() {
    return security;
  }

  /**
   * Somebody who has nothing to do with the cluster knocked at the port: one quiet line a minute
   * for each, apart from the others' limit, so that no scan hides what matters.
   *
   * @param host without port, which is another one each time
   * @param kind {@code stream} or {@code packet}
   * @param protocol what it seems to speak
   */
  public void foreignTraffic(String host, String kind, String protocol) {
    foreignTraffic.logWithKey(
        host, Level.INFO, "Ignored a " + kind + " from " + host + " that looks like " + protocol);
  }

  /** Writes what the core wants to say. */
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

  /** Who joined, left and failed. */
  public MemberLog members() {
    return members;
  }

  /**
   * Who joined, left and failed: a line for each while there are few. Whole clusters start and stop
   * at once, and strangers may make members up; then the rest is told in one line every few
   * seconds, so that nobody is missing without a word.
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

    /** Whether the line tells of a member that joined, left or failed. */
    static boolean accepts(LogEvent event) {
      return event.area().equals("state") && event.attributes().containsKey("state");
    }

    /** Writes the line, or keeps the name for {@link #flush}. */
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
          .add(event.attributes().getOrDefault("node", ""));
      return false;
    }

    /**
     * Tells of those who had no line of their own; to be called every few seconds, and at the end.
     */
    public void flush() {
      drain()
          .forEach(
              (state, summary) ->
                  log.logUnlimited(Level.INFO, summary.text(state), Map.of("state", state)));
    }

    private synchronized Map<String, Summary> drain() {
      var drained = new LinkedHashMap<>(suppressed);
      suppressed.clear();
      return drained;
    }

    /** Members that did the same. */
    private static final class Summary {
      private final List<String> names = new ArrayList<>();
      private int count;

      private void add(String name) {
        count++;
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
