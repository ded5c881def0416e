package io.memberlist.cli.agent;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.cli.Json;
import io.memberlist.cli.VersionCommand;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.internal.text.SettingText;
import io.memberlist.transport.Address;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The node that the {@code agent} command runs, optionally with a transport that injects faults.
 */
final class Agent {

  private static final Duration GOODBYE = Duration.ofSeconds(5);
  private static final long LINGER_MILLIS = 1000;

  /**
   * The options for injecting faults and tracing traffic.
   *
   * @param faults whether traffic can be dropped and delayed
   * @param trace whether traffic is printed as events; implies {@code faults}
   */
  record Trouble(boolean faults, boolean trace) {}

  private final Events events;
  private final Trouble trouble;
  private final Faults faults = new Faults();
  private final Memberlist memberlist;
  private boolean closed;
  private volatile @Nullable Transport transport;

  /**
   * Creates the node without starting it.
   *
   * @throws io.memberlist.ConfigException if the configuration is invalid
   */
  Agent(Config.Builder builder, Events events, Trouble trouble) {
    this.events = events;
    this.trouble = trouble;
    this.memberlist = Memberlist.of(builder.transportFactory(this::transport).build());
  }

  private Transport transport(TransportFactory.Context context) {
    var made = NetTransport.factory().create(context);
    if (trouble.faults() || trouble.trace()) {
      made = new FaultyTransport(made, faults, events, trouble.trace(), context.nodeName());
    }
    transport = made;
    return made;
  }

  void start() {
    memberlist.start();
    var node = memberlist.localNode();
    events.emit(
        "ready",
        Json.object()
            .put("name", node.name())
            .put("addr", node.host())
            .put("port", node.port())
            .put("node", NodeJson.of(node))
            .put("pid", ProcessHandle.current().pid())
            .put("lib", "memberlist-java " + VersionCommand.library())
            .put("java", VersionCommand.java()),
        AgentText.of(node));
  }

  void joinInBackground(List<String> seeds) {
    if (!SettingText.seeds(seeds).isEmpty()) {
      CleanThreads.withCurrentLoader()
          .newThread("memberlist-join-at-start", () -> joinAtStart(seeds))
          .start();
    }
  }

  private void joinAtStart(List<String> seeds) {
    try {
      var result = memberlist.join(seeds);
      var fields = Json.object().put("n", result.reached());
      if (result.others() > 0) {
        events.emit("joined", fields, "through " + result.reached() + " of the addresses");
        return;
      }
      var why =
          result
              .nameTaken()
              .map(taken -> String.valueOf(taken.getMessage()))
              .orElse("only this node itself answered");
      events.emit("joined", fields.put("error", why), "nobody: " + AgentText.plain(why));
    } catch (MemberlistException | IllegalStateException | IllegalArgumentException e) {
      var text = String.valueOf(e.getMessage());
      var fields = Json.object().put("n", 0).put("error", text);
      events.emit("joined", fields, AgentText.plain(withOptionNames(text)));
    }
  }

  /**
   * Replaces "bindAddr (memberlist.bind-addr)" in an error message with "--bind", and likewise for
   * the other address settings.
   */
  private static String withOptionNames(String message) {
    return NodeOptions.named(message.replaceAll(" \\(memberlist\\.(bind|advertise)-\\w+\\)", ""));
  }

  Memberlist memberlist() {
    return memberlist;
  }

  /** Returns the rules for dropping and delaying traffic, or throws if faults are not enabled. */
  Faults faults() {
    if (!trouble.faults() && !trouble.trace()) {
      throw new IllegalStateException("the agent was started without --faults");
    }
    return faults;
  }

  /** Writes a packet to the node's socket as it is, bypassing encoding and injected faults. */
  void raw(byte[] packet, Address to) throws IOException {
    var current = transport;
    if (current instanceof FaultyTransport faulty) {
      faulty.raw(packet, to);
    } else if (current != null) {
      current.writeTo(packet, 0, packet.length, to);
    }
  }

  /**
   * Leaves the cluster, waits a second for that news to spread if there are other members, and
   * shuts down. A concurrent {@link #close} waits for this method.
   */
  synchronized void goodbye() {
    if (closed) {
      return;
    }
    try {
      boolean others = memberlist.numMembers() > 1;
      memberlist.leave(GOODBYE);
      if (others) {
        new CountDownLatch(1).await(LINGER_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (MemberlistException | IllegalStateException e) {
      var text = String.valueOf(e.getMessage());
      events.emit("log", Json.object().put("line", text), AgentText.plain(text));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    close();
  }

  /** Shuts the node down without announcing that it leaves. */
  synchronized void close() {
    if (!closed) {
      closed = true;
      memberlist.shutdown();
    }
  }
}
