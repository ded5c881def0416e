package io.memberlist.internal.net;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Queries over TCP, because some servers, such as Consul's, leave records out of a UDP response
 * without marking it as truncated. This is the only class that depends on dnsjava. It uses a socket
 * on the caller's thread, because dnsjava's own resolvers leave a selector thread running.
 */
final class DnsjavaClient implements DnsClient {

  private final Duration timeout;

  /** Creates a client whose timeout applies to connecting, and again to the whole response. */
  DnsjavaClient(Duration timeout) {
    this.timeout = timeout;
  }

  @Override
  public List<String> query(InetSocketAddress server, String name, RecordType type)
      throws IOException {
    int code = Type.value(type.name());
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), code, DClass.IN));
    var response = new Message(exchange(server, query.toWire()));
    if (response.getHeader().getID() != query.getHeader().getID()) {
      throw new IOException("the response does not match the query");
    }
    if (response.getRcode() != Rcode.NOERROR && response.getRcode() != Rcode.NXDOMAIN) {
      throw new ErrorResponseException(Rcode.string(response.getRcode()));
    }
    return response.getSection(Section.ANSWER).stream()
        .filter(record -> record.getType() == code)
        .map(Record::rdataToString)
        .toList();
  }

  private byte[] exchange(InetSocketAddress server, byte[] question) throws IOException {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(server, (int) timeout.toMillis());
      var request = ByteBuffer.allocate(Short.BYTES + question.length);
      request.putShort((short) question.length).put(question);
      socket.getOutputStream().write(request.array());
      long deadline = System.nanoTime() + timeout.toNanos();
      int length = ByteBuffer.wrap(read(socket, Short.BYTES, deadline)).getShort() & 0xffff;
      return read(socket, length, deadline);
    }
  }

  /** Reads with one deadline for all bytes, so that a trickling server cannot extend it. */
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
}
