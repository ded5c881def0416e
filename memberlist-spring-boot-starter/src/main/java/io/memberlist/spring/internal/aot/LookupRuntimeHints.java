package io.memberlist.spring.internal.aot;

import io.memberlist.spring.autoconfigure.MemberlistConfigProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ClassUtils;

/** Registers what the starter looks up by name, which a native image would take to be absent. */
final class LookupRuntimeHints implements RuntimeHintsRegistrar {

  /** {@code AotHintsTest} fails if the code asks for a type that is not listed here. */
  private static final List<String> OPTIONAL_TYPES =
      List.of(
          "com.github.benmanes.caffeine.cache.Cache",
          "com.mongodb.reactivestreams.client.MongoClient",
          "io.micrometer.core.instrument.MeterRegistry",
          "java.sql.Timestamp",
          "org.springframework.batch.core.Job",
          "org.springframework.batch.core.job.Job",
          "org.springframework.boot.actuate.endpoint.web.WebEndpointResponse",
          "org.springframework.boot.actuate.health.HealthEndpoint",
          "org.springframework.boot.health.actuate.endpoint.HealthEndpoint",
          "org.springframework.cache.caffeine.CaffeineCache",
          "org.springframework.cache.transaction.TransactionAwareCacheDecorator",
          "org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier",
          "org.springframework.cloud.task.listener.TaskLifecycleListener",
          "org.springframework.r2dbc.connection.R2dbcTransactionManager",
          "org.springframework.transaction.TransactionManager",
          "org.springframework.web.servlet.function.ServerResponse",
          "reactor.core.publisher.Flux",
          "reactor.core.publisher.Mono");

  private static final String CONTINUATION = "kotlin.coroutines.Continuation";

  private static final List<String> COROUTINE_TYPES =
      List.of(
          CONTINUATION,
          "kotlin.coroutines.CoroutineContext",
          "kotlin.jvm.functions.Function2",
          "kotlinx.coroutines.ThreadContextElementKt",
          "kotlinx.coroutines.flow.Flow",
          "kotlinx.coroutines.reactor.FluxKt",
          "kotlinx.coroutines.reactor.MonoKt",
          "kotlinx.coroutines.reactor.ReactorFlowKt");

  /** The types whose fields are read to follow a reactive transaction. */
  private static final List<String> OPERATOR_TYPES =
      List.of(
          "kotlinx.coroutines.reactor.FlowAsFlux",
          "org.springframework.transaction.reactive.TransactionalOperatorImpl",
          "reactor.core.publisher.FluxContextWriteRestoringThreadLocals",
          "reactor.core.publisher.FluxDefer",
          "reactor.core.publisher.FluxDeferContextual",
          "reactor.core.publisher.FluxSource",
          "reactor.core.publisher.FluxUsing",
          "reactor.core.publisher.FluxUsingWhen",
          "reactor.core.publisher.MonoCreate",
          "reactor.core.publisher.MonoDelayUntil",
          "reactor.core.publisher.MonoUsing",
          "reactor.core.publisher.MonoUsingWhen",
          "reactor.core.publisher.MonoZip");

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    var reflection = hints.reflection();
    OPTIONAL_TYPES.forEach(type -> reflection.registerTypeIfPresent(classLoader, type));
    // A coroutine is kept in its transaction through these, and a proxy of its continuation.
    for (var type : COROUTINE_TYPES) {
      reflection.registerTypeIfPresent(classLoader, type, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
    reflection.registerTypeIfPresent(
        classLoader,
        "reactor.core.publisher.OptimizableOperator",
        MemberCategory.INVOKE_PUBLIC_METHODS);
    reflection.registerTypeIfPresent(
        classLoader, "reactor.core.publisher.Hooks", MemberCategory.INVOKE_DECLARED_METHODS);
    for (var type : OPERATOR_TYPES) {
      if (ClassUtils.isPresent(type, classLoader)) {
        for (var field : ClassUtils.resolveClassName(type, classLoader).getDeclaredFields()) {
          reflection.registerField(field);
        }
      }
    }
    if (ClassUtils.isPresent(CONTINUATION, classLoader)) {
      hints.proxies().registerJdkProxy(TypeReference.of(CONTINUATION));
    }
    // The node's settings are copied from the getters of the same name.
    for (var type : MemberlistConfigProperties.class.getNestMembers()) {
      reflection.registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
    // The warning about a misspelled property needs the names of all.
    hints.resources().registerPattern("META-INF/spring-configuration-metadata.json");
  }
}
