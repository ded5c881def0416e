package io.memberlist.research.peers;

import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.PacketDecoder;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.MessageWriter;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.PushNodeState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Simulates the rest of a large, idle cluster around one real member of either memberlist. It
 * answers every ping and state exchange and returns one of its own, because a member receives as
 * many as it starts.
 */
final class Crowd {

  private static final CodecSettings SETTINGS =
      new CodecSettings("", false, null, true, true, true, 1);
  private static final byte[] VERSIONS = {1, 5, 2, 0, 0, 0};

  private final List<PushNodeState> members = new ArrayList<>();
  private final Selector selector = Selector.open();
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(8);
  private final List<Future<?>> tasks = new ArrayList<>();
  private final StreamCodec streams = new StreamCodec(() -> SETTINGS, nonce -> {}, size -> {});
  private final PacketDecoder packets = new PacketDecoder(() -> SETTINGS);
  private final ByteBuffer packet = ByteBuffer.allocate(65_536);
  private final InetSocketAddress real;
  private final Future<?> serving;
  private volatile boolean stopped;

  /** Listens on this port from 127.0.0.1 upwards; the real member has the next port. */
  Crowd(int size, int port) throws IOException {
    real = new InetSocketAddress("127.0.0.1", port + 1);
    for (int i = 0; i < size; i++) {
      byte[] ip = {127, 0, (byte) (i / 250), (byte) (1 + i % 250)};
      var address = new InetSocketAddress(InetAddress.getByAddress(ip), port);
      DatagramChannel.open()
          .bind(address)
          .configureBlocking(false)
          .register(selector, SelectionKey.OP_READ);
      ServerSocketChannel.open()
          .bind(address)
          .configureBlocking(false)
          .register(selector, SelectionKey.OP_ACCEPT);
      members.add(
          new PushNodeState(
              "c" + (10_000 + i), new NodeAddress(ip, port), new byte[0], 1, 0, VERSIONS));
    }
    serving = threads.submit(this::serve);
  }

  private Void serve() throws Exception {
    while (!stopped) {
      selector.select();
      for (var key : selector.selectedKeys()) {
        if (key.channel() instanceof ServerSocketChannel listener) {
          var socket = listener.accept().socket();
          tasks.add(threads.submit(() -> answer(socket)));
        } else {
          answer((DatagramChannel) key.channel());
        }
      }
      selector.selectedKeys().clear();
    }
    for (var task : tasks) {
      if (task.isDone()) {
        task.get(); // a failed exchange would make the member look cheaper than it is
      }
    }
    return null;
  }

  private void answer(DatagramChannel channel) throws IOException {
    channel.receive(packet.clear());
    var pings = new Pings(new ArrayList<>());
    packets.decode(packet.array(), 0, packet.position(), pings);
    for (var ping : pings.all) {
      send(channel, new Ack(ping.seqNo(), null));
      // later, so that it costs the member a wake-up of its own, as in a real cluster
      var back = new Ping(ping.seqNo(), ping.sourceNode(), null, "");
      tasks.add(threads.schedule(() -> send(channel, back), 300, TimeUnit.MILLISECONDS));
    }
  }

  private int send(DatagramChannel from, Message message) throws IOException {
    return from.send(ByteBuffer.wrap(new MessageWriter().encode(message)), real);
  }

  private Void answer(Socket socket) throws IOException {
    try (socket) {
      var frame = streams.accept(socket.getInputStream());
      if (frame.type() == MessageType.PING) {
        var keptOpen = new Ack(frame.readPing().seqNo(), new byte[] {1});
        socket.getOutputStream().write(streams.encodeAck(keptOpen));
        socket.getInputStream().readAllBytes(); // a member that watches this one hangs up first
        return null;
      }
      socket
          .getOutputStream()
          .write(streams.encodePushPull(frame.readPushPull().join(), members, null));
    }
    try (var back = new Socket(real.getAddress(), real.getPort())) {
      back.getOutputStream().write(streams.encodePushPull(false, members, null));
      streams.readAnswer(back.getInputStream()).readPushPull();
    }
    return null;
  }

  /** Closes all sockets, and throws what went wrong while serving. */
  void stop() throws Exception {
    stopped = true;
    selector.wakeup();
    try (selector) {
      serving.get();
      for (var key : selector.keys()) {
        key.channel().close();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private record Pings(List<Ping> all) implements PacketDecoder.Sink {
    @Override
    public void message(Message message) {
      if (message instanceof Ping ping) {
        all.add(ping);
      }
    }

    @Override
    public void refused(MalformedMessageException reason) {
      throw reason;
    }

    @Override
    public void truncated(int missingParts) {
      throw new IllegalStateException("a packet lacks " + missingParts + " parts");
    }
  }
}
