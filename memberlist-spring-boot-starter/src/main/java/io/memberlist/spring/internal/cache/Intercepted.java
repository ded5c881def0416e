package io.memberlist.spring.internal.cache;

import org.springframework.core.InfrastructureProxy;

/** Marks the proxies of this package. It is public because they are defined in other packages. */
public interface Intercepted extends InfrastructureProxy {}
