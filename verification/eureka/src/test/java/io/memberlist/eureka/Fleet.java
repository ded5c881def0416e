package io.memberlist.eureka;

import io.memberlist.eureka.programs.Service;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Three instances of a service and their callers, which use one registry. Each registry has its own
 * processes, because its client decides how an instance starts and stops.
 */
final class Fleet implements AutoCloseable {

  static final int CALLS_PER_SECOND = 50;

  /** Fleets start their instances in turn, because time without one depends on the free CPU. */
  private static final Object ONE_START_AT_A_TIME = new Object();

  private static final String STOCK =
      """
      spring.application.name=stock
      management.endpoint.health.probes.enabled=true
      management.endpoint.health.group.readiness.include=readinessState,database
      eureka.client.fetch-registry=false
      """;
  private static final String CALLER =
      """
      spring.application.name=orders
      load.target=stock
      load.rate=%d
      """
          .formatted(CALLS_PER_SECOND);

  /** The settings of the client in docs/calls.md. */
  private static final String RETRY =
      """
      load.timeouts=true
      spring.cloud.loadbalancer.retry.max-retries-on-next-service-instance=2
      spring.cloud.loadbalancer.retry.retryable-status-codes=503
      """;

  final Registry registry;
  final List<Host> instances = new ArrayList<>();

  /** The plain caller, and with members also the one that retries. */
  final List<Host> callers = new ArrayList<>();

  private final Network network;
  private final Library library;

  Fleet(Registry registry) throws IOException {
    this.registry = registry;
    network = new Network(registry.name().toLowerCase(Locale.ROOT));
    library = registry == Registry.MEMBERS ? Library.STARTER : Library.EUREKA_CLIENT;
  }

  /** Starts all but the {@link #victim()}, and waits until the calls succeed. */
  void start() throws IOException {
    for (int number = 1; number <= 3; number++) {
      instances.add(network.add("stock-" + number));
    }
    var running = instances.subList(0, 2);
    var server = network.add("eureka");
    var settings = registry.clientOf(server);
    if (registry == Registry.MEMBERS) {
      settings =
          "memberlist.trusted-network=true\nmemberlist.join.seeds="
              + running.get(0).address()
              + ","
              + running.get(1).address();
    } else {
      registry.startServer(server);
      server.awaitReady();
    }
    for (var instance : instances) {
      instance.configure(STOCK, settings);
    }
    for (var instance : running) {
      instance.start(Service.class, Set.of(library));
    }
    running.forEach(Host::awaitReady);
    startCaller("plain", settings, Set.of(library));
    if (registry == Registry.MEMBERS) {
      startCaller("retrying", RETRY + settings, Set.of(library, Library.RETRY));
    }
    callers.forEach(Host::awaitReady);
    awaitCallsTo(running);
  }

  private void startCaller(String name, String settings, Set<Library> libraries)
      throws IOException {
    var caller = network.add(name);
    caller.configure(CALLER, settings);
    caller.start(Service.class, libraries);
    callers.add(caller);
  }

  /** Returns the instance that faults happen to. */
  Host victim() {
    return instances.get(2);
  }

  /**
   * Stops an instance in a given way, and starts it on the same host. Returns when it was ready.
   */
  long restart(Host instance, Runnable stop) throws IOException {
    synchronized (ONE_START_AT_A_TIME) {
      stop.run();
      instance.start(Service.class, Set.of(library));
      return instance.awaitReady();
    }
  }

  /** Waits until the callers list these instances, and a second of calls has reached them all. */
  void awaitCallsTo(List<Host> expected) {
    for (var caller : callers) {
      Host.await(
          registry + ": " + caller.name() + " calls all instances",
          () -> {
            var calls = caller.callsSince(System.currentTimeMillis() - 1000);
            return caller.listed() == expected.size()
                && calls.size() > 0.9 * CALLS_PER_SECOND
                && calls.stream().noneMatch(Call::lost)
                && expected.stream()
                    .allMatch(host -> calls.stream().anyMatch(call -> call.reached(host)));
          });
    }
  }

  @Override
  public void close() {
    network.close();
  }
}
