package io.memberlist.spring.internal.reactor;

import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps the clean-up of {@code using} and {@code usingWhen} in its transaction. These operators
 * call no hook for the publisher that uses the resource, so they are recreated with that publisher
 * wrapped.
 */
@SuppressWarnings({"unchecked", "rawtypes"})
final class Resources {

  private record Wrapping(Function<Object, Publisher<Object>> use) implements Function {

    @Override
    public @Nullable Object apply(Object resource) {
      var source = use.apply(resource);
      return source != null && OperatorKind.ofAssembled(source).isUnwrapped()
          ? Entries.wrap(source, OperatorKind.ENTRY)
          : source;
    }
  }

  private Resources() {}

  /**
   * Returns the recreated operator, with the hooks already applied, or null to keep the original.
   */
  static @Nullable Publisher<Object> rebuild(Publisher<Object> operator) {
    var closure = function(operator, "resourceClosure");
    var use = closure != null ? closure : function(operator, "sourceFactory");
    // Skip Spring's transaction operators: their clean-up ends the transaction, and applications do
    // not publish there.
    if (use == null
        || use instanceof Wrapping
        || use.getClass().getName().startsWith("org.springframework.transaction.")) {
      return null;
    }
    var wrapping = new Wrapping(use);
    return closure != null ? usingWhen(operator, wrapping) : using(operator, wrapping);
  }

  /** Reads a function field by name, because these operators can have several of the same type. */
  private static @Nullable Function function(Publisher<Object> operator, String name) {
    return Fields.named(operator, name) instanceof Function function ? function : null;
  }

  private static @Nullable Publisher<Object> using(Publisher<Object> operator, Function use) {
    var resource = Fields.read(operator, Callable.class);
    var cleanUp = Fields.read(operator, Consumer.class);
    var eager = Fields.read(operator, boolean.class);
    if (resource == null || cleanUp == null || eager == null) {
      return null;
    }
    return operator instanceof Mono
        ? Mono.using(resource, use, cleanUp, eager)
        : Flux.using(resource, use, cleanUp, eager);
  }

  private static @Nullable Publisher<Object> usingWhen(Publisher<Object> operator, Function use) {
    var resource = Fields.read(operator, Publisher.class);
    var failed = Fields.read(operator, BiFunction.class);
    var completed = function(operator, "asyncComplete");
    var cancelled = function(operator, "asyncCancel");
    if (resource == null || failed == null || completed == null || cancelled == null) {
      return null;
    }
    return operator instanceof Mono
        ? Mono.usingWhen(resource, use, completed, failed, cancelled)
        : Flux.usingWhen(resource, use, completed, failed, cancelled);
  }
}
