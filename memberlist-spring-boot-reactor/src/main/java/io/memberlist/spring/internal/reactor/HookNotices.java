package io.memberlist.spring.internal.reactor;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

/** Logs that the hooks are installed, and warns if they do not support this Reactor version. */
final class HookNotices {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final List<String> KNOWN_VERSIONS = List.of("3.7.", "3.8.", "3.9.");

  /** Reactor classes and fields that the hooks find by name. A missing one causes a warning. */
  private static final List<String> KNOWN_NAMES =
      List.of(
          "FluxCallableOnAssembly",
          "FluxConcatArray",
          "FluxContextWriteRestoringThreadLocals",
          "FluxDefer",
          "FluxDeferContextual",
          "FluxFirstWithSignal",
          "FluxFirstWithValue",
          "FluxLift",
          "FluxLiftFuseable",
          "FluxMerge",
          "FluxOnAssembly",
          "FluxOperator#source",
          "FluxSource",
          "FluxUsing#sourceFactory",
          "FluxUsingWhen#asyncCancel",
          "FluxUsingWhen#asyncComplete",
          "FluxUsingWhen#resourceClosure",
          "FluxZip",
          "MonoCallableOnAssembly",
          "MonoCreate",
          "MonoDelayUntil",
          "MonoFirstWithSignal",
          "MonoFirstWithValue",
          "MonoIgnoreThen$ThenIgnoreMain",
          "MonoLift",
          "MonoLiftFuseable",
          "MonoOnAssembly",
          "MonoUsing#sourceFactory",
          "MonoUsingWhen#asyncCancel",
          "MonoUsingWhen#asyncComplete",
          "MonoUsingWhen#resourceClosure",
          "MonoWhen",
          "MonoZip",
          "OptimizableOperator",
          "SinkEmptyMulticast",
          "SinkManySerialized");

  private HookNotices() {}

  static void installed() {
    log.info(
        "Added hooks to Reactor, so that ClusterEventPublisher can find reactive transactions. They"
            + " are deprecated, slow down every pipeline in this JVM, need more stack, and switch"
            + " off operator fusion, so that sources are read further ahead and on other threads."
            + " To be rid of them, use only ReactiveClusterEventPublisher in reactive transactions"
            + " and set memberlist.cluster-events.reactor-hooks=false");
    // Skip the name check in a native image, where reflection finds only registered classes.
    warnIfUnknown(
        Mono.class.getPackage().getImplementationVersion(),
        name -> NativeDetector.inNativeImage() || exists(name));
  }

  static boolean exists(String name) {
    var parts = name.split("#", 2);
    try {
      var type =
          ClassUtils.forName(
              Mono.class.getPackageName() + "." + parts[0], Mono.class.getClassLoader());
      return parts.length == 1 || ReflectionUtils.findField(type, parts[1]) != null;
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  static void warnIfUnknown(@Nullable String version, Predicate<String> exists) {
    var missing = KNOWN_NAMES.stream().filter(exists.negate()).toList();
    if (!missing.isEmpty()
        || (version != null && KNOWN_VERSIONS.stream().noneMatch(version::startsWith))) {
      log.warn(
          "The hooks were not written for this Reactor (version {}, missing {}), so"
              + " ClusterEventPublisher may send an event before its reactive transaction commits,"
              + " or despite a rollback. Use ReactiveClusterEventPublisher there",
          version == null ? "unknown" : version,
          missing);
    }
  }
}
