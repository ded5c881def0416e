package io.memberlist.transport;

import io.memberlist.metrics.Statistics;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A network within this process, for tests. Each transport gets the address 127.0.0.1 and the next
 * port, beginning with 1; no socket is opened. Configured addresses and ports are ignored.
 *
 * <pre>{@code
 * var network = new MockNetwork();
 * var config = Config.local().name("a").transportFactory(network.factory()).build();
 * }</pre>
 *
 * <p>{@code VirtualCluster} of {@code memberlist-test} also has virtual time, losses and
 * partitions.
 */
public final class MockNetwork {

  private final AtomicInteger lastPort = new AtomicInteger();
  private final Map<Integer, MockTransport> byPort = new ConcurrentHashMap<>();
  private final Map<String, MockTransport> byName = new ConcurrentHashMap<>();

  /** Returns a factory that creates a transport on this network each time a node starts. */
  public TransportFactory factory() {
    return context -> connect(context.nodeName(), context.statistics());
  }

  /**
   * Adds a transport, which takes over the name from any earlier transport that had it.
   *
   * @param name the node name
   * @param statistics where received bytes are counted
   */
  public MockTransport connect(String name, Statistics statistics) {
    var transport = new MockTransport(this, name, lastPort.incrementAndGet(), statistics);
    byPort.put(transport.boundPort(), transport);
    byName.put(name, transport);
    return transport;
  }

  /** Finds the transport by node name if the address has one, and otherwise by port. */
  MockTransport route(Address to) throws IOException {
    var name = to.nodeName();
    var transport = name == null || name.isEmpty() ? findByAddress(to) : byName.get(name);
    if (transport == null) {
      throw new NoRouteToHostException("no route to " + to);
    }
    return transport;
  }

  private @Nullable MockTransport findByAddress(Address to) {
    var ip = to.socketAddress().getAddress();
    return MockTransport.HOST.equals(ip) ? byPort.get(to.socketAddress().getPort()) : null;
  }

  void remove(MockTransport transport) {
    byPort.remove(transport.boundPort(), transport);
    byName.values().remove(transport);
  }
}
