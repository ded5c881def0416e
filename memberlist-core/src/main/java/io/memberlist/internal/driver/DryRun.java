package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.PacketEncoder;
import io.memberlist.internal.node.Measurements;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import io.memberlist.transport.PacketListener;
import io.memberlist.transport.StreamConnection;
import io.memberlist.transport.StreamListener;
import io.memberlist.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the parts of a node and discards them, because the first start in a JVM spends most of its
 * time loading their classes. It opens no socket, starts no thread and logs nothing.
 *
 * <p>It runs beside the application's own start, so it must fix nothing that the application can
 * still configure. It therefore encrypts nothing, which would fix the JVM's crypto policy, and
 * decodes nothing, which would choose the buffers of msgpack.
 */
public final class DryRun {

  private DryRun() {}

  /** Does the work on the calling thread, and returns a node that was never started. */
  public static Memberlist run() {
    var config = Config.lan().name("dry-run").bindAddr("127.0.0.1").build();
    var node = MemberlistFactory.of(config);
    var unusedMembers = node.members();
    var unusedChannel = node.channel("dry-run", ChannelHandler.NONE);
    var meta = Tags.encode(Map.of("dry", "", "run", ""));
    var unusedSession =
        new ThreadedSession(
            config, 0, meta, new NoTransport(), Measurements.of(config), (session, cause) -> {});
    new PacketEncoder(() -> CodecSettings.of(config), nonce -> {})
        .encode(List.of(new byte[1]), true);
    return node;
  }

  /** Has an address, which is all that a session needs before it starts. */
  private static final class NoTransport implements Transport {

    @Override
    public AdvertisedAddress finalAdvertiseAddress(@Nullable String ip, int port) {
      return new AdvertisedAddress(new byte[] {127, 0, 0, 1}, port, "a dry run");
    }

    @Override
    public int boundPort() {
      return 0;
    }

    @Override
    public void start(PacketListener packets, StreamListener streams) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long writeTo(byte[] buffer, int offset, int length, Address to) {
      throw new UnsupportedOperationException();
    }

    @Override
    public StreamConnection dial(Address to, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void shutdown() {}
  }
}
