package io.memberlist.test;

import static java.util.stream.Collectors.joining;

import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.PacketDecoder;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.User;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.NetworkObserver;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Keeps the most recently delivered messages for the report of a failed test. */
final class MessageLog implements NetworkObserver {

  private static final int MAX_ENTRIES = 100;

  /** A packet or a write to a stream. A packet is decoded only when the report is printed. */
  private record Entry(long at, int from, int to, byte[] bytes, boolean stream) {}

  private final SimCluster simulation;
  private final ArrayDeque<Entry> last = new ArrayDeque<>();

  MessageLog(SimCluster simulation) {
    this.simulation = simulation;
    simulation.observe(this);
  }

  @Override
  public void packetDelivered(long now, int from, int to, byte[] packet) {
    add(new Entry(now, from, to, packet.clone(), false));
  }

  @Override
  public void streamWritten(long now, int from, int to, byte[] bytes) {
    add(new Entry(now, from, to, new byte[bytes.length], true));
  }

  private void add(Entry entry) {
    last.add(entry);
    if (last.size() > MAX_ENTRIES) {
      last.remove();
    }
  }

  List<String> lines() {
    var lines = new ArrayList<String>();
    for (var entry : last) {
      String what = entry.stream ? entry.bytes.length + " bytes of a stream" : messages(entry);
      lines.add(
          String.format(
              Locale.ROOT,
              "%.6f s  %s → %s  %s",
              entry.at / 1e9,
              simulation.node(entry.from).name(),
              simulation.node(entry.to).name(),
              what));
    }
    return lines;
  }

  private String messages(Entry entry) {
    var settings = CodecSettings.of(simulation.node(entry.to).config());
    var formatter = new MessageFormatter();
    new PacketDecoder(() -> settings).decode(entry.bytes, 0, entry.bytes.length, formatter);
    return String.join("; ", formatter.found);
  }

  private static final class MessageFormatter implements PacketDecoder.Sink {
    private static final int MAX_PRINTED_BYTES = 8;

    private final List<String> found = new ArrayList<>();

    @Override
    public void message(Message message) {
      found.add(
          message instanceof User user
              ? "message of " + user.payload().length + " bytes"
              : text((Record) message));
    }

    /** Formats a record like its {@code toString}, but prints the content of arrays. */
    private static String text(Record message) {
      return Arrays.stream(message.getClass().getRecordComponents())
          .map(component -> component.getName() + "=" + value(component, message))
          .collect(joining(", ", message.getClass().getSimpleName() + "[", "]"));
    }

    private static @Nullable Object value(RecordComponent component, Record message) {
      try {
        var value = component.getAccessor().invoke(message);
        if (!(value instanceof byte[] bytes)) {
          return value;
        }
        return bytes.length > MAX_PRINTED_BYTES ? bytes.length + " bytes" : Arrays.toString(bytes);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void refused(MalformedMessageException reason) {
      found.add("refused: " + reason.getMessage());
    }

    @Override
    public void truncated(int missingParts) {
      found.add(missingParts + " parts missing");
    }
  }
}
