package io.memberlist.spring.internal.events.legacy;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.channel.Fingerprint;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.EventLosses;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to members without channels, one stream for each message. Every member with
 * waiting messages has a thread, so that an unresponsive one delays no other. A failed send is
 * repeated for up to a minute, which is safe because those members recognise a duplicate. A member
 * that turns out to be a Go program gets nothing.
 */
public final class OldMemberQueues {

  private static final long MOST_BYTES = 16 << 20;
  private static final int OVERHEAD_BYTES = 64;
  private static final long OLDEST_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long RETRY_MILLIS = 200;

  private record Entry(Consumer<Node> action, int bytes, long since) {}

  private final Memberlist node;
  private final Fingerprint goPrograms;
  private final EventLosses losses;
  private final Map<String, Sender> senders = new HashMap<>();
  private long bytes;

  public OldMemberQueues(Memberlist node, Fingerprint goPrograms, EventLosses losses) {
    this.node = node;
    this.goPrograms = goPrograms;
    this.losses = losses;
  }

  /**
   * Queues a message. It is built only when it is sent, because {@link OldMembers#encode} pads
   * messages, which would waste memory in the queue.
   */
  public void add(String member, int size, Supplier<byte[]> message) {
    unlessGoProgram(member, size, to -> node.sendReliable(to, message.get()));
  }

  /**
   * Queues an action, which is skipped for a Go program and repeated if it throws. It counts as
   * {@code size} bytes towards {@link #MOST_BYTES}.
   */
  synchronized void unlessGoProgram(String member, int size, Consumer<Node> action) {
    var sender = senders.get(member);
    if (sender == null) {
      sender = new Sender(member);
      var thread = new Thread(sender, "memberlist-" + node.config().name() + "-old-member");
      thread.setDaemon(true);
      thread.start();
      senders.put(member, sender);
    }
    sender.add(new Entry(action, size + OVERHEAD_BYTES, System.nanoTime()));
    while (bytes > MOST_BYTES) {
      var slowest = Collections.max(senders.values(), Comparator.comparing(each -> each.behind));
      if (slowest.waiting.size() <= 1) {
        return;
      }
      slowest.dropOldest("16 MiB of events are waiting");
    }
  }

  /** Waits until nothing is left to send, or the time is up. */
  public synchronized void flush(Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (!senders.isEmpty() && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Drops all queued messages, which ends the sender threads. */
  public synchronized void close() {
    for (var sender : senders.values()) {
      while (!sender.waiting.isEmpty()) {
        sender.dropOldest("this node has stopped");
      }
    }
  }

  private final class Sender implements Runnable {
    private final String name;
    private final Queue<Entry> waiting = new ArrayDeque<>();
    private long behind;
    private volatile String problem = "it takes them too slowly";

    Sender(String name) {
      this.name = name;
    }

    public void add(Entry entry) {
      waiting.add(entry);
      behind += entry.bytes;
      bytes += entry.bytes;
    }

    void removeOldest() {
      var entry = waiting.remove();
      behind -= entry.bytes;
      bytes -= entry.bytes;
    }

    void dropOldest(String why) {
      removeOldest();
      losses.lost(
          Outcome.UNSENT,
          1,
          "Cluster events did not reach {}, which runs an older version and cannot be told so: {}",
          name,
          why);
    }

    @Override
    public void run() {
      for (var entry = next(null); entry != null; ) {
        entry = next(send(entry) ? entry : null);
      }
    }

    /** Returns the entry to send next. If none is left, removes this sender and returns null. */
    private @Nullable Entry next(@Nullable Entry sent) {
      synchronized (OldMemberQueues.this) {
        if (sent != null && waiting.peek() == sent) {
          removeOldest();
        }
        while (!waiting.isEmpty()) {
          if (node.status() == Memberlist.Status.STOPPED) {
            dropOldest("this node has stopped");
          } else if (member() == null) {
            dropOldest("it is no longer a member");
          } else if (System.nanoTime() - waiting.element().since > OLDEST_NANOS) {
            dropOldest(problem);
          } else {
            return waiting.element();
          }
        }
        senders.remove(name);
        OldMemberQueues.this.notifyAll();
        return null;
      }
    }

    private @Nullable Node member() {
      return node.node(name)
          .filter(each -> each.state() == NodeState.ALIVE || each.state() == NodeState.SUSPECT)
          .orElse(null);
    }

    private boolean send(Entry entry) {
      try {
        var member = member();
        if (member != null && !goPrograms.isGoProgram(member)) {
          entry.action.accept(member);
        }
        return member != null;
      } catch (IOException | RuntimeException e) {
        problem = e.toString();
        pause();
        return false;
      }
    }

    private void pause() {
      try {
        Thread.sleep(RETRY_MILLIS);
      } catch (InterruptedException e) {
        close();
      }
    }
  }
}
