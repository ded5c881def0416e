package io.memberlist.interop;

import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Pings a node twenty times a second, as its peers do more rarely, and counts what is answered. */
final class Pinger implements AutoCloseable {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Large enough to be written as four bytes. */
  private static final int FIRST = 1_000_000;

  /** What stands in front of them. */
  private static final String NUMBER =
      HexFormat.of().formatHex(Wire.concat(Wire.text("SeqNo"), Wire.hex("ce")));

  private final Wire wire = new Wire();
  private final Set<Integer> answered = new HashSet<>();
  private final Thread sender;
  private final Thread receiver;
  private volatile int sent;
  private volatile boolean ended;

  Pinger(ClusterNode node) {
    sender = new Thread(() -> send(node), "pinger");
    receiver = new Thread(this::receive, "pinger-answers");
    sender.start();
    receiver.start();
  }

  private void send(ClusterNode node) {
    while (!ended) {
      wire.send(node, Wire.ping(FIRST + sent, node.name()));
      sent++;
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Until nothing has come for a while. Other news may follow an answer in its packet. */
  private void receive() {
    while (true) {
      var answer = wire.receive();
      if (answer.isPresent()) {
        var hex = HexFormat.of().formatHex(answer.get());
        int at = hex.indexOf(NUMBER) + NUMBER.length();
        if (at >= NUMBER.length()) {
          answered.add(HexFormat.fromHexDigits(hex, at, at + 2 * Integer.BYTES));
        }
      } else if (ended) {
        return;
      }
    }
  }

  /** Ends, and returns the share of pings that were answered, in percent. */
  long percentAnswered() throws InterruptedException {
    ended = true;
    sender.join();
    receiver.join();
    return Math.round(100.0 * answered.size() / sent);
  }

  @Override
  public void close() {
    ended = true;
    wire.close();
  }
}
