package io.memberlist.spring.internal.reactor;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Hooks;

/**
 * Reorders Reactor's hooks so that a given one runs first, for which Reactor has no API. If it ran
 * after another hook, such as a tracing agent's, it would see that hook's wrapper instead of the
 * operator.
 */
final class HookOrder {

  private HookOrder() {}

  static void putFirst(String key) {
    try {
      moveOthers(key, "getOnEachOperatorHooks", Hooks::resetOnEachOperator, Hooks::onEachOperator);
      moveOthers(key, "getOnLastOperatorHooks", Hooks::resetOnLastOperator, Hooks::onLastOperator);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LoggerFactory.getLogger("io.memberlist.spring.cluster")
          .warn(
              "With this version of Reactor, a cluster event may not wait for its reactive"
                  + " transaction if another library has a hook on every operator. Publish it in"
                  + " an operator outside the transaction, after its commit: {}",
              e.toString());
    }
  }

  @SuppressWarnings("unchecked")
  private static void moveOthers(
      String key,
      String getter,
      Consumer<String> remove,
      BiConsumer<String, Function<Publisher<Object>, Publisher<Object>>> append)
      throws ReflectiveOperationException {
    var method = Hooks.class.getDeclaredMethod(getter);
    method.setAccessible(true);
    var others =
        new LinkedHashMap<>(
            (Map<String, Function<Publisher<Object>, Publisher<Object>>>) method.invoke(null));
    others.remove(key);
    others.forEach(
        (name, hook) -> {
          remove.accept(name);
          append.accept(name, hook);
        });
  }
}
