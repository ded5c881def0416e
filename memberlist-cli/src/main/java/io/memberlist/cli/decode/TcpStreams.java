package io.memberlist.cli.decode;

import io.memberlist.cli.decode.Segment.Tcp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reassembles the TCP streams of a capture, each direction separately. To bound memory, it evicts
 * the oldest directions first.
 */
final class TcpStreams {

  private static final int MOST_DIRECTIONS = 65_536;
  private static final long MOST_BYTES = 128L << 20;

  private final Map<String, TcpDirection> open = new LinkedHashMap<>();
  private final List<String> notices = new ArrayList<>();
  private long kept;

  /**
   * Adds a segment, and returns the directions that it completed or evicted, if they have anything
   * to print.
   */
  List<TcpDirection> add(CapturedFrame frame, Segment segment, Tcp tcp) {
    var done = new ArrayList<TcpDirection>();
    var key = segment.from() + ">" + segment.to();
    var direction = open.get(key);
    if (direction == null || direction.isReplacedBy(tcp)) {
      take(key, done);
      direction = new TcpDirection(frame, segment, tcp, dialled(segment, tcp));
      open.put(key, direction);
    }
    if (direction.isHandshake(segment, tcp)) {
      noticeMissingBeginning(direction);
      direction = direction.next(frame, tcp);
      take(key, done);
      open.put(key, direction);
    }
    kept += direction.add(frame, segment, tcp);
    if (tcp.rst()) {
      take(key, done);
      take(segment.to() + ">" + segment.from(), done);
    } else if (direction.finishes()) {
      finish(direction, done);
    }
    makeRoom(done);
    return done;
  }

  private void noticeMissingBeginning(TcpDirection direction) {
    var opposite = open.get(direction.to() + ">" + direction.from());
    if (direction.lacksBeginning() && (opposite == null || opposite.lacksBeginning())) {
      notices.add(
          "the capture begins in the middle of a reused connection between %s and %s, which is shown from its first whole message"
              .formatted(direction.from(), direction.to()));
    }
  }

  /** Removes and returns the pending warnings for the user. */
  List<String> takeNotices() {
    var taken = List.copyOf(notices);
    notices.clear();
    return taken;
  }

  /**
   * Returns whether the sender is the TCP client. Without a SYN, the side that appears first in the
   * capture counts as the client.
   */
  private boolean dialled(Segment segment, Tcp tcp) {
    return tcp.syn() ? !tcp.ack() : !open.containsKey(segment.to() + ">" + segment.from());
  }

  /**
   * Closes a direction without removing it from {@link #open}, so that retransmissions do not look
   * like a new connection.
   */
  private void finish(TcpDirection direction, List<TcpDirection> done) {
    kept -= direction.kept;
    if (direction.close()) {
      done.add(direction);
    }
  }

  private void take(String key, List<TcpDirection> done) {
    var direction = open.remove(key);
    if (direction != null) {
      finish(direction, done);
    }
  }

  private void makeRoom(List<TcpDirection> done) {
    while (open.size() > MOST_DIRECTIONS || (kept > MOST_BYTES && !open.isEmpty())) {
      take(open.keySet().iterator().next(), done);
    }
  }

  /**
   * Closes all directions at the end of the capture, and returns those with anything left to print.
   */
  List<TcpDirection> rest() {
    var done = new ArrayList<TcpDirection>();
    List.copyOf(open.keySet()).forEach(key -> take(key, done));
    return done;
  }
}
