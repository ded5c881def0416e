package io.memberlist.internal.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Sends one query to one name server, without a cache or a search list. */
interface DnsClient {

  /** The record types that seeds need. */
  enum RecordType {
    A,
    AAAA,
    SRV
  }

  /** The name server responded, but with an error such as SERVFAIL or REFUSED. */
  final class ErrorResponseException extends IOException {
    private static final long serialVersionUID = 1L;

    ErrorResponseException(String responseCode) {
      super(responseCode);
    }
  }

  /**
   * Returns the data of the records in a zone file's notation, such as {@code 10 5 7946
   * a.example.}. The list is empty if the name does not exist or has no record of this type.
   *
   * @param name absolute and in ASCII
   * @throws ErrorResponseException if the server responds with an error
   * @throws IOException if no readable response arrives in time
   */
  List<String> query(InetSocketAddress server, String name, RecordType type, Duration timeout)
      throws IOException;
}
