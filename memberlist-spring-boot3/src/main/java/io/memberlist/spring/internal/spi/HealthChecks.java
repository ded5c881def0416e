package io.memberlist.spring.internal.spi;

import java.util.Map;
import java.util.function.Supplier;

/** The health checks of an application's nodes, by the names of the nodes' beans. */
public record HealthChecks(Map<String, Supplier<HealthReport>> byNode) {}
