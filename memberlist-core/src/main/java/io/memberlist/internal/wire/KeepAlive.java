package io.memberlist.internal.wire;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Arrays;

/**
 * How two nodes agree to use one TCP connection for several batches of a channel (§8.9).
 *
 * <ol>
 *   <li>The sender asks in the ping of each batch, and the receiver agrees in the ack. Either may
 *       decline, and the connection then ends like any other.
 *   <li>Otherwise it is <em>idle</em>. It counts towards no limit of streams, either side may close
 *       it, and its end says nothing about the peer.
 *   <li>Before the next batch, the sender writes one byte and the receiver returns it. This
 *       <em>handshake</em> replaces that of TCP, so that no batch goes into a connection that a
 *       firewall has forgotten. Without an answer, the sender opens a new connection.
 * </ol>
 */
public final class KeepAlive {

  public static final byte HANDSHAKE = 1;

  /** The maximum of a node's idle connections in each direction. */
  public static final int MAX_IDLE = 32;

  public static final long SENDER_IDLE_NANOS = MILLISECONDS.toNanos(250);

  /** The receiver waits longer than the sender, because ack and handshake take a round trip. */
  public static final long RECEIVER_IDLE_NANOS = 2 * SENDER_IDLE_NANOS;

  /**
   * The age from which the receiver declines, so that a proxy that drains or a firewall's new rule
   * also takes effect on a busy link.
   */
  public static final long MAX_AGE_NANOS = SECONDS.toNanos(10);

  private static final byte[] AGREED = {1};

  private KeepAlive() {}

  /** Makes the sequence number positive, and never a reserved one. Other programs only echo it. */
  public static Ping ask(Ping ping) {
    return new Ping(
        ping.seqNo() >>> 1, ping.node(), ping.source(), ping.sourceNode(), ping.frame());
  }

  public static boolean isAsked(Ping ping) {
    return ping.frame() != null && ping.seqNo() > 0;
  }

  public static Ack agree(Ack ack) {
    return new Ack(ack.seqNo(), AGREED.clone(), ack.frame());
  }

  public static boolean isAgreed(Ack ack) {
    return ack.frame() != null && Arrays.equals(ack.payload(), AGREED);
  }

  /** Returns how long a handshake may take. A new connection then still gets its whole time. */
  public static long handshakeNanos(long connectTimeoutNanos) {
    return connectTimeoutNanos / 4;
  }
}
