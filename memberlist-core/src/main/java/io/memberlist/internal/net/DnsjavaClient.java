package io.memberlist.internal.net;

import java.io.EOFException;
import java.io.IOException;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * The only class that depends on dnsjava. Queries go over a stream on the caller's thread:
 * dnsjava's own streams leave a selector thread running behind.
 */
final class DnsjavaClient implements DnsClient {

  /** For connecting, and again for the answer. */
  static final Duration LIMIT = Duration.ofSeconds(2);

  private final Duration limit;

  /** With a limit each for connecting and for the whole answer. */
  DnsjavaClient(Duration limit) {
    this.limit = limit;
  }

  @Override
  public List<InetAddress> addresses(InetSocketAddress server, String name) throws IOException {
    var addresses = new ArrayList<InetAddress>();
    for (var answer : ask(server, name, Type.ANY)) {
      if (answer instanceof ARecord a) {
        addresses.add(a.getAddress());
      } else if (answer instanceof AAAARecord aaaa) {
        addresses.add(aaaa.getAddress());
      }
    }
    return addresses;
  }

  @Override
  public List<InetSocketAddress> services(@Nullable InetSocketAddress server, String name)
      throws IOException {
    return DnsClient.offers(
        ask(Objects.requireNonNull(server), name, Type.SRV).stream()
            .filter(SRVRecord.class::isInstance)
            .map(Record::rdataToString)
            .toList());
  }

  private List<Record> ask(InetSocketAddress server, String name, int type) throws IOException {
    var question = Record.newRecord(Name.fromString(ascii(name), Name.root), type, DClass.IN);
    var query = Message.newQuery(question);
    try {
      var answer = new Message(exchange(server, query.toWire()));
      if (answer.getHeader().getID() != query.getHeader().getID()) {
        throw new IOException("the response does not match the query");
      }
      return answer.getSection(Section.ANSWER);
    } catch (IOException e) {
      throw new IOException("no answer from name server " + server + ": " + e, e);
    }
  }

  private byte[] exchange(InetSocketAddress server, byte[] question) throws IOException {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(server, (int) limit.toMillis());
      var request = ByteBuffer.allocate(Short.BYTES + question.length);
      request.putShort((short) question.length).put(question);
      socket.getOutputStream().write(request.array());
      long deadline = System.nanoTime() + limit.toNanos();
      int length = ByteBuffer.wrap(read(socket, Short.BYTES, deadline)).getShort() & 0xffff;
      return read(socket, length, deadline);
    }
  }

  /** All of it must come in time, however small its pieces. */
  private static byte[] read(Socket socket, int length, long deadline) throws IOException {
    var bytes = new byte[length];
    for (int have = 0; have < length; ) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw new SocketTimeoutException("the name server answers too slowly");
      }
      socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(left) + 1);
      int count = socket.getInputStream().read(bytes, have, length - have);
      if (count < 0) {
        throw new EOFException("the name server closed the connection");
      }
      have += count;
    }
    return bytes;
  }

  private static String ascii(String name) throws IOException {
    try {
      return name.chars().allMatch(c -> c < 128) ? name : IDN.toASCII(name);
    } catch (IllegalArgumentException e) {
      throw new IOException("\"" + name + "\" is not a domain name", e);
    }
  }
}
