package io.memberlist.spring.test.internal;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import org.mockito.Mockito;
import org.mockito.plugins.MockResolver;

/** Lets Mockito find a spy behind the proxy that cache eviction gives a cache or its manager. */
public final class CacheProxyMockResolver implements MockResolver {

  /** Bound while Mockito is asked about a proxy itself, for which it calls this resolver again. */
  private static final ScopedValue<Boolean> ASKING = ScopedValue.newInstance();

  @Override
  public Object resolve(Object instance) {
    if (!(instance instanceof Intercepted proxy) || ASKING.isBound()) {
      return instance;
    }
    // A test may also spy on the proxy, and that spy must not be replaced by its target.
    boolean isMock =
        ScopedValue.where(ASKING, true).call(() -> Mockito.mockingDetails(proxy).isMock());
    return isMock ? proxy : proxy.getWrappedObject();
  }
}
