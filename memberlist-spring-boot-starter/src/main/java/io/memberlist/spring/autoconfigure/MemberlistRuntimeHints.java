package io.memberlist.spring.autoconfigure;

import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.CoordinatorRevokedEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.event.MemberlistEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Registers hints for native images. Listener conditions such as {@code !#event.local} call methods
 * of events by reflection, shared caches are proxies, and the envelope of cluster events is
 * serialized by reflection.
 */
final class MemberlistRuntimeHints implements RuntimeHintsRegistrar {

  private static final List<Class<?>> OTHER_EVENTS =
      List.of(
          ReceivedClusterEvent.class, CoordinatorGrantedEvent.class, CoordinatorRevokedEvent.class);

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.setResourceLoader(new DefaultResourceLoader(classLoader));
    scanner.addIncludeFilter(new AssignableTypeFilter(MemberlistEvent.class));
    for (var event : scanner.findCandidateComponents(MemberlistEvent.class.getPackageName())) {
      hints
          .reflection()
          .registerType(
              TypeReference.of(String.valueOf(event.getBeanClassName())),
              MemberCategory.INVOKE_PUBLIC_METHODS);
    }
    OTHER_EVENTS.forEach(
        event -> hints.reflection().registerType(event, MemberCategory.INVOKE_PUBLIC_METHODS));
    hints.proxies().registerJdkProxy(Cache.class);
    new BindingReflectionHintsRegistrar()
        .registerReflectionHints(
            hints.reflection(),
            ClassUtils.resolveClassName("io.memberlist.spring.cluster.Envelope", classLoader));
  }
}
