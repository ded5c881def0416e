package io.memberlist.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * What somebody without a key can pour over a member of a cluster without encryption. Each takes
 * some seconds; packets come at a rate that a member should stand.
 */
enum Flood {
  RANDOM_PACKETS {
    @Override
    void pour(ClusterNode node, String peer) {
      var random = new Random(1);
      packets(
          node,
          i -> {
            var packet = i % 2 == 0 ? new byte[1 + random.nextInt(1_400)] : Wire.user("x" + i);
            if (i % 2 == 0) {
              random.nextBytes(packet);
            } else {
              packet[random.nextInt(packet.length)] = (byte) random.nextInt();
            }
            return packet;
          });
    }
  },
  /** Streams announce 20 MB or a million records, send the beginning and say no more. */
  FALSE_LENGTHS {
    @Override
    void pour(ClusterNode node, String peer) {
      var message =
          Wire.concat(
              Wire.hex("0881"), Wire.text("UserMsgLen"), Wire.signed(20_971_520), new byte[1_000]);
      var state =
          Wire.concat(
              Wire.hex("0683"),
              Wire.text("Join"),
              Wire.hex("c2"),
              Wire.text("Nodes"),
              Wire.signed(1_048_576),
              Wire.text("UserStateLen"),
              Wire.signed(20_971_520));
      streams(node, 300, i -> i % 2 == 0 ? message : state, 0);
    }
  },
  /** Each of 300 streams sends a byte now and then. */
  SLOW_STREAMS {
    @Override
    void pour(ClusterNode node, String peer) {
      var beginning = Wire.hex("0881daffff"); // the name of a field, 65,535 bytes long
      streams(node, 300, i -> beginning, 20);
    }
  },
  /** 100 packets a second that would each be 40 MB when decompressed. */
  PACKET_BOMBS {
    @Override
    void pour(ClusterNode node, String peer) {
      var bomb = bomb();
      packets(node, i -> i % 200 == 0 ? bomb : Wire.user("x"));
    }
  },
  /** The same in streams, 50 at a time. */
  STREAM_BOMBS {
    @Override
    void pour(ClusterNode node, String peer) {
      var bomb = bomb();
      for (int i = 0; i < 10; i++) {
        streams(node, 50, each -> bomb, 0);
      }
    }
  },
  /** State exchanges tell of 100,000 members that do not exist. */
  FORGED_MEMBERS {
    @Override
    void pour(ClusterNode node, String peer) {
      for (int i = 0; i < FORGED; i += FORGED_AT_ONCE) {
        Wire.stream(
            node,
            Wire.pushPull(
                false,
                IntStream.range(i, i + FORGED_AT_ONCE).mapToObj(Flood::forged).toList(),
                new byte[0]));
      }
    }
  },
  /** The node and its peer are suspected by many, with ever newer incarnations. */
  ACCUSATIONS {
    @Override
    void pour(ClusterNode node, String peer) {
      packets(
          node,
          i -> Wire.suspect(i % 2 == 0 ? peer : node.name(), 1 + i / 100, "accuser-" + i % 50));
    }
  },
  /** Scrapers ask for metrics at the wrong port. */
  HTTP {
    @Override
    void pour(ClusterNode node, String peer) {
      var request = "GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
      for (int i = 0; i < 3_000; i++) {
        Wire.stream(node, request);
      }
    }
  };

  private static final int PACKETS = 100_000;
  private static final int PACKETS_PER_MILLISECOND = 20;
  private static final int LZW_CLEAR = 256;
  private static final int LZW_LAST = 4_095;
  private static final int BOMB_BYTES = 32_000;

  private static final int FORGED_AT_ONCE = 5_000;

  private static final int FORGED = 100_000;

  abstract void pour(ClusterNode node, String peer);

  /** At an address where nobody answers. */
  private static Wire.Entry forged(int number) {
    return new Wire.Entry(
        "forged-" + number,
        1,
        0,
        new byte[] {127, 99, (byte) (number >> 8), (byte) number},
        9,
        null,
        new byte[] {1, 5, 2, 0, 0, 0});
  }

  private interface Numbered {
    byte[] get(int number);
  }

  private static void packets(ClusterNode node, Numbered packet) {
    try (var wire = new Wire()) {
      var start = System.nanoTime();
      for (int i = 0; i < PACKETS; i++) {
        wire.send(node, packet.get(i));
        if (i % PACKETS_PER_MILLISECOND == 0) {
          var due = start + TimeUnit.MILLISECONDS.toNanos(i / PACKETS_PER_MILLISECOND);
          LockSupport.parkNanos(due - System.nanoTime());
        }
      }
    }
  }

  /** Begins streams, and perhaps sends single bytes, for some time. */
  private static void streams(ClusterNode node, int number, Numbered beginning, int drops) {
    var open = new ArrayList<Socket>();
    try {
      for (int i = 0; i < number; i++) {
        var socket = new Socket();
        open.add(socket);
        socket.connect(new InetSocketAddress(node.host(), node.port()), 5_000);
        write(socket, beginning.get(i));
      }
      for (int i = 0; i < Math.max(drops, 2); i++) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
        if (drops > 0) {
          open.forEach(each -> write(each, new byte[1]));
        }
      }
    } catch (IOException e) {
      // the node takes no more
    } finally {
      open.forEach(Flood::close);
    }
  }

  private static void write(Socket socket, byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
    } catch (IOException e) {
      close(socket); // as the node has done
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The shortest codes for the most zeros: each stands for one zero more than the one before. */
  private static byte[] bomb() {
    var bits = new ArrayList<Boolean>();
    while (bits.size() < BOMB_BYTES * 8) {
      append(bits, LZW_CLEAR, bits.isEmpty() ? 9 : 12);
      append(bits, 0, 9);
      int width = 9;
      for (int code = 258; code < LZW_LAST; code++) {
        append(bits, code, width);
        if (code + 1 == 1 << width) {
          width++;
        }
      }
    }
    return Wire.concat(
        Wire.hex("0982"),
        Wire.text("Algo"),
        Wire.hex("00"),
        Wire.text("Buf"),
        Wire.raw(Arrays.copyOf(bytes(bits), BOMB_BYTES)));
  }

  private static void append(List<Boolean> bits, int code, int width) {
    for (int i = 0; i < width; i++) {
      bits.add((code >> i & 1) == 1);
    }
  }

  private static byte[] bytes(List<Boolean> bits) {
    var bytes = new byte[bits.size() / 8];
    for (int i = 0; i < bytes.length * 8; i++) {
      bytes[i / 8] |= (byte) (bits.get(i) ? 1 << i % 8 : 0);
    }
    return bytes;
  }
}
