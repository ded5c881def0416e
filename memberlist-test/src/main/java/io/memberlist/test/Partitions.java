package io.memberlist.test;

import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import io.memberlist.transport.PacketListener;
import io.memberlist.transport.StreamConnection;
import io.memberlist.transport.StreamListener;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Partitions a cluster of real nodes, by wrapping their transports to drop traffic between two
 * sides.
 */
final class Partitions {

  private record Pair(String one, String other) {}

  private final Set<Pair> blocked = ConcurrentHashMap.newKeySet();
  private final Map<Integer, String> namesByPort = new ConcurrentHashMap<>();

  void add(String one, String other) {
    blocked.add(new Pair(one, other));
    blocked.add(new Pair(other, one));
  }

  void clear() {
    blocked.clear();
  }

  /** Returns a factory whose transports drop what this node sends across a partition. */
  TransportFactory wrap(String node, TransportFactory factory) {
    return context -> {
      var transport = factory.create(context);
      namesByPort.put(transport.boundPort(), node);
      return new PartitionedTransport(node, transport);
    };
  }

  private boolean isBlocked(String node, Address to) {
    var other = namesByPort.get(to.socketAddress().getPort());
    return other != null && blocked.contains(new Pair(node, other));
  }

  private final class PartitionedTransport implements Transport {
    private final String node;
    private final Transport transport;

    private PartitionedTransport(String node, Transport transport) {
      this.node = node;
      this.transport = transport;
    }

    @Override
    public AdvertisedAddress finalAdvertiseAddress(@Nullable String ip, int port) {
      return transport.finalAdvertiseAddress(ip, port);
    }

    @Override
    public int boundPort() {
      return transport.boundPort();
    }

    @Override
    public void start(PacketListener packets, StreamListener streams) {
      transport.start(packets, streams);
    }

    @Override
    public long writeTo(byte[] buffer, int offset, int length, Address to) throws IOException {
      return isBlocked(node, to)
          ? System.nanoTime()
          : transport.writeTo(buffer, offset, length, to);
    }

    @Override
    public StreamConnection dial(Address to, Duration timeout) throws IOException {
      if (isBlocked(node, to)) {
        throw new SocketTimeoutException("cut off from " + to);
      }
      return transport.dial(to, timeout);
    }

    @Override
    public void shutdown() {
      transport.shutdown();
    }
  }
}
