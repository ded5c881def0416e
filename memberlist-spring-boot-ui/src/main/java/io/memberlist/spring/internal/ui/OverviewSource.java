package io.memberlist.spring.internal.ui;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the instances of the application for the page. Neither function blocks, and each answer is a
 * JSON object in the form of a map.
 *
 * @param instances asks all instances for their state. The result merges their answers with the
 *     node's member list as it is at each call
 * @param owner looks up the owner of a key
 */
public record OverviewSource(
    Supplier<CompletableFuture<Supplier<Map<String, Object>>>> instances,
    Function<String, CompletableFuture<Map<String, Object>>> owner) {}
