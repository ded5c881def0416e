package io.memberlist.spring.internal.reactor;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ClassUtils;

/** Registers the hooks' reflection hints for native images. It must work without Reactor too. */
final class HookRuntimeHints implements RuntimeHintsRegistrar {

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

  /** The types whose fields the hooks must be able to read in a native image. */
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
    // The hooks call these types by reflection to keep a coroutine in its transaction.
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
  }
}
