package io.memberlist.internal.net;

import static java.lang.Integer.parseInt;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks one name server, without any cache. */
interface DnsClient {

  /**
   * One question of type ANY.
   *
   * @param name with or without trailing dot
   * @return of all A and AAAA records of the answer, in order; may be empty
   */
  List<InetAddress> addresses(InetSocketAddress server, String name) throws IOException;

  /**
   * One question of type SRV.
   *
   * @param server null for the system's, which only the JDK's client knows
   * @param name with or without trailing dot
   * @return unresolved, best priority first; may be empty
   */
  List<InetSocketAddress> services(@Nullable InetSocketAddress server, String name)
      throws IOException;

  /**
   * What SRV records offer, best priority first.
   *
   * @param records priority, weight, port and target of each, as in {@code 10 5 7946 a.example.}
   */
  static List<InetSocketAddress> offers(List<String> records) {
    return records.stream()
        .map(record -> record.split(" ", -1))
        .sorted(
            Comparator.comparingInt((String[] parts) -> parseInt(parts[0]))
                .thenComparingInt(parts -> -parseInt(parts[1])))
        .map(parts -> InetSocketAddress.createUnresolved(withoutDot(parts[3]), parseInt(parts[2])))
        // "." is how the owner of a name says that the service is not offered (RFC 2782)
        .filter(service -> !service.getHostString().isEmpty())
        .toList();
  }

  private static String withoutDot(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  /** Prefers dnsjava, which does not truncate long answers, and falls back to the JDK's client. */
  static DnsClient ofClassPath() {
    try {
      Class.forName("org.xbill.DNS.Message", false, DnsClient.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      return new JdkDnsClient();
    }
    return new DnsjavaClient(DnsjavaClient.LIMIT);
  }
}
