package io.memberlist.spring.internal.transaction;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NativeDetector;
import reactor.core.publisher.Mono;

/** Tells the user that Reactor has been hooked, and whether the hooks know this Reactor. */
final class HookNotices {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final List<String> KNOWN_VERSIONS = List.of("3.7.", "3.8.", "3.9.");

  /** Classes that the hooks recognize by name, and would overlook under another. */
  private static final List<String> KNOWN_CLASSES =
      List.of(
          "FluxDefer",
          "FluxLift",
          "FluxLiftFuseable",
          "FluxOnAssembly",
          "FluxSource",
          "FluxUsing",
          "FluxUsingWhen",
          "MonoCreate",
          "MonoDelayUntil",
          "MonoIgnoreThen$ThenIgnoreMain",
          "MonoLift",
          "MonoLiftFuseable",
          "MonoOnAssembly",
          "MonoUsing",
          "MonoUsingWhen",
          "MonoZip",
          "OptimizableOperator",
          "SinkEmptyMulticast",
          "SinkManySerialized");

  private HookNotices() {}

  static void installed() {
    log.info(
        "Added hooks to Reactor, so that ClusterEventPublisher can find reactive transactions. They"
            + " slow down every pipeline in this JVM, need more stack, and switch off operator"
            + " fusion, so that sources are read further ahead and on other threads. To be rid of"
            + " them, use only ReactiveClusterEventPublisher in reactive transactions and set"
            + " memberlist.cluster-events.reactor-hooks=false");
    // A native image has no class files.
    warnIfUnknown(
        Mono.class.getPackage().getImplementationVersion(),
        name -> NativeDetector.inNativeImage() || Mono.class.getResource(name + ".class") != null);
  }

  static void warnIfUnknown(@Nullable String version, Predicate<String> hasClass) {
    var missing = KNOWN_CLASSES.stream().filter(hasClass.negate()).toList();
    if (!missing.isEmpty()
        || (version != null && KNOWN_VERSIONS.stream().noneMatch(version::startsWith))) {
      log.warn(
          "The hooks were not written for this Reactor (version {}, missing classes {}), so"
              + " ClusterEventPublisher may send an event before its reactive transaction commits,"
              + " or despite a rollback. Use ReactiveClusterEventPublisher there",
          version == null ? "unknown" : version,
          missing);
    }
  }
}
