package io.memberlist.spring.internal.cache.proxies;

import org.springframework.core.InfrastructureProxy;

/**
 * Marks this package's proxies, except those of Hibernate's objects. It is public because the proxy
 * classes are generated in other packages.
 */
public interface Intercepted extends InfrastructureProxy {

  /** Returns what handles the proxy's calls. */
  Object memberlistAdvice();
}
