package io.memberlist.internal.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.ServiceLoader;
import javax.naming.CompositeName;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;
import javax.naming.ServiceUnavailableException;
import javax.naming.directory.DirContext;
import javax.naming.spi.InitialContextFactory;

/**
 * Queries over UDP with the JDK's module {@code jdk.naming.dns}, which repeats the query over TCP
 * if the response is truncated. The provider is loaded as a service, because applications and
 * servers configure {@code InitialContext} for their own purposes.
 */
final class JdkDnsClient implements DnsClient {

  static final String FACTORY = "com.sun.jndi.dns.DnsContextFactory";

  @Override
  @SuppressWarnings("BanJNDI") // the DNS provider returns strings and deserializes nothing
  public List<String> query(
      InetSocketAddress server, String name, RecordType type, Duration timeout) throws IOException {
    try {
      var context = context(server, timeout);
      try {
        var records =
            context
                .getAttributes(new CompositeName().add(name), new String[] {type.name()})
                .get(type.name());
        var data = new ArrayList<String>();
        for (int i = 0; records != null && i < records.size(); i++) {
          data.add(records.get(i).toString());
        }
        return data;
      } finally {
        context.close();
      }
    } catch (NameNotFoundException _) {
      return List.of();
    } catch (ServiceUnavailableException _) {
      throw new ErrorResponseException("SERVFAIL");
    } catch (OperationNotSupportedException e) {
      // The JDK has one exception for both codes, and its texts are not translated.
      throw new ErrorResponseException(e.toString().contains("refused") ? "REFUSED" : "NOTIMP");
    } catch (NamingException | RuntimeException e) {
      // The JDK's parser lets unchecked exceptions escape for some malformed responses.
      throw new IOException(e);
    }
  }

  @SuppressWarnings("JdkObsolete") // the interface takes a Hashtable
  private DirContext context(InetSocketAddress server, Duration timeout) throws NamingException {
    var settings = new Hashtable<String, String>();
    settings.put(Context.PROVIDER_URL, url(server));
    settings.put("com.sun.jndi.dns.timeout.initial", String.valueOf(timeout.toMillis()));
    settings.put("com.sun.jndi.dns.timeout.retries", "1");
    var loader = ClassLoader.getPlatformClassLoader();
    for (var factory : ServiceLoader.load(InitialContextFactory.class, loader)) {
      if (factory.getClass().getName().equals(FACTORY)) {
        return (DirContext) factory.getInitialContext(settings);
      }
    }
    throw new NamingException(FACTORY + " is not registered as a service");
  }

  private static String url(InetSocketAddress server) {
    return server.equals(ResolverFile.PLATFORM_SERVERS)
        ? "dns:"
        : "dns://" + IpAddress.text(server.getAddress(), server.getPort());
  }
}
