package io.memberlist.spring.test.internal;

import io.memberlist.spring.internal.cache.Intercepted;
import org.mockito.Mockito;
import org.mockito.plugins.MockResolver;

/** Lets Mockito find a spy behind the proxy that cache eviction gives a cache or its manager. */
public final class CacheProxyMockResolver implements MockResolver {

  /** Set while Mockito is asked about a proxy itself, for which it calls this resolver again. */
  private static final ThreadLocal<Boolean> ASKING = ThreadLocal.withInitial(() -> false);

  @Override
  public Object resolve(Object instance) {
    if (!(instance instanceof Intercepted proxy) || ASKING.get()) {
      return instance;
    }
    ASKING.set(true);
    try {
      // A test may also spy on the proxy, and that spy must not be replaced by its target.
      return Mockito.mockingDetails(proxy).isMock() ? proxy : proxy.getWrappedObject();
    } finally {
      ASKING.remove();
    }
  }
}
