package io.memberlist.internal.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates a {@link SystemResolver} for the first name, so that a node whose seeds are addresses
 * never loads it.
 */
public final class DeferredResolver implements Resolver {

  private final String dnsConfigPath;
  private @Nullable SystemResolver resolver;

  public DeferredResolver(String dnsConfigPath) {
    this.dnsConfigPath = dnsConfigPath;
  }

  private synchronized SystemResolver resolver() {
    if (resolver == null) {
      resolver = new SystemResolver(dnsConfigPath);
    }
    return resolver;
  }

  @Override
  public List<InetAddress> addresses(String host) throws UnknownHostException {
    return resolver().addresses(host);
  }

  @Override
  public List<InetSocketAddress> services(String name) throws UnknownHostException {
    return resolver().services(name);
  }
}
