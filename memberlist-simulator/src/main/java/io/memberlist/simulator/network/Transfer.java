package io.memberlist.simulator.network;

import java.util.function.BooleanSupplier;

/**
 * One message of a TCP connection, whose lost segments are sent again after the timeouts of RFC
 * 6298, with Linux's minimum of 200 ms.
 *
 * <p>Segments go out in flights of one congestion window. The acknowledgement of a later segment
 * reveals a loss at once, which only halves the window. If there is none, the sender waits for its
 * timer, doubles the timeout and goes on with a single segment. Only these waits take time here;
 * the caller adds the link's delay. Without loss, a transfer ends during the call that starts it
 * and draws no random number.
 */
final class Transfer {

  private static final int SEGMENT_BYTES = 1448;
  private static final int INITIAL_WINDOW = 10;
  private static final long SYN_TIMEOUT_NANOS = 1_000_000_000L;
  private static final long MIN_TIMEOUT_NANOS = 200_000_000L;
  private static final long MAX_TIMEOUT_NANOS = 120_000_000_000L;

  private final SimNetwork network;
  private final int from;
  private final int to;
  private final BooleanSupplier wanted;
  private final Runnable passed;
  private int segmentsLeft = 1;
  private int window = INITIAL_WINDOW;
  private long baseTimeout = SYN_TIMEOUT_NANOS;
  private long timeout = SYN_TIMEOUT_NANOS;

  /**
   * Creates a transfer between two endpoints.
   *
   * @param wanted is asked before each retransmission, and ends the transfer by returning false
   * @param passed runs when the last segment is on its way and will not be lost
   */
  Transfer(SimNetwork network, int from, int to, BooleanSupplier wanted, Runnable passed) {
    this.network = network;
    this.from = from;
    this.to = to;
    this.wanted = wanted;
    this.passed = passed;
  }

  /** Sends a SYN or its answer. No round trip has been measured yet, so the timeout is 1 s. */
  void sendSyn() {
    send();
  }

  /** Sends data on an established connection, or its FIN or RST if there are no bytes. */
  void sendData(int bytes) {
    segmentsLeft = Math.max(1, (bytes + SEGMENT_BYTES - 1) / SEGMENT_BYTES);
    baseTimeout = MIN_TIMEOUT_NANOS + network.meanDelay(from, to) + network.meanDelay(to, from);
    timeout = baseTimeout;
    send();
  }

  private void send() {
    double loss = network.linkConditions(from, to).loss();
    boolean flowing = loss > 0;
    while (flowing && segmentsLeft > 0) {
      flowing = sendFlight(loss, network.linkConditions(to, from).loss());
    }
    if (loss == 0 || segmentsLeft == 0) {
      passed.run();
      return;
    }
    network.clock().at(network.clock().now() + timeout, this::retransmit);
  }

  /** Sends one window of segments, and returns whether the sender can go on without its timer. */
  private boolean sendFlight(double loss, double ackLoss) {
    int sent = Math.min(window, segmentsLeft);
    boolean hasTail = sent == segmentsLeft;
    int arrived = 0;
    boolean acknowledged = false;
    boolean lastArrived = false;
    for (int i = 0; i < sent; i++) {
      lastArrived = !network.random().chance(loss);
      if (lastArrived && ++arrived % 2 == 1) { // The receiver acknowledges segments in pairs.
        acknowledged |= !network.random().chance(ackLoss);
      }
    }
    segmentsLeft -= arrived;
    window = arrived == sent ? window + 1 : Math.max(1, window / 2);
    if (acknowledged && arrived == sent && sent > 1) {
      timeout = baseTimeout; // Karn's algorithm: a retransmission alone does not end the backoff.
    }
    return acknowledged && (lastArrived || !hasTail);
  }

  private void retransmit() {
    if (wanted.getAsBoolean()) {
      timeout = Math.min(2 * timeout, MAX_TIMEOUT_NANOS);
      window = 1;
      send();
    }
  }
}
