package io.memberlist.spring.internal.cache;

import org.springframework.core.InfrastructureProxy;

/**
 * Marks the proxies created by this package. It is public because the proxy classes are generated
 * in other packages.
 */
public interface Intercepted extends InfrastructureProxy {}
