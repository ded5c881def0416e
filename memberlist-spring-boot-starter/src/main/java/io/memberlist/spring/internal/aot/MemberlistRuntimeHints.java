package io.memberlist.spring.internal.aot;

import io.memberlist.Node;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.NodeEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Registers hints for native images. Jackson and listener conditions such as {@code !#event.local}
 * call the methods of events by reflection.
 */
final class MemberlistRuntimeHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.setResourceLoader(new DefaultResourceLoader(classLoader));
    scanner.addIncludeFilter(new AssignableTypeFilter(ApplicationEvent.class));
    scanner.addIncludeFilter(new AssignableTypeFilter(ReceivedClusterEvent.class));
    for (var event : scanner.findCandidateComponents("io.memberlist.spring")) {
      hints
          .reflection()
          .registerType(
              TypeReference.of(String.valueOf(event.getBeanClassName())),
              MemberCategory.INVOKE_PUBLIC_METHODS,
              MemberCategory.INVOKE_DECLARED_METHODS);
    }
    // Some features bind their properties only at first use, so Spring Boot does not see them.
    scanner.resetFilters(false);
    // With an AnnotationTypeFilter, Spring would search only the application's index, if it has
    // one.
    var annotation = ConfigurationProperties.class.getName();
    scanner.addIncludeFilter(
        (type, readers) -> type.getAnnotationMetadata().hasAnnotation(annotation));
    for (var properties : scanner.findCandidateComponents("io.memberlist.spring.internal")) {
      var name = String.valueOf(properties.getBeanClassName());
      BindableRuntimeHintsRegistrar.forTypes(ClassUtils.resolveClassName(name, classLoader))
          .registerHints(hints);
    }
    for (var type : List.of(MemberlistEvent.class, NodeEvent.class)) {
      hints.reflection().registerType(type, MemberCategory.INVOKE_DECLARED_METHODS);
    }
    hints
        .reflection()
        .registerType( // The class is given by name, because loading it needs Spring Cloud.
            TypeReference.of("io.memberlist.spring.internal.discovery.MemberlistServiceInstance"),
            MemberCategory.INVOKE_DECLARED_METHODS);
    hints
        .reflection()
        .registerType( // Conditions such as !event.local need this hint, which Spring omits.
            TypeReference.of("org.springframework.context.event.EventExpressionRootObject"),
            MemberCategory.INVOKE_PUBLIC_METHODS);
    // Jackson inspects the parameter types of Node's constructor, which Spring's hints omit.
    new BindingReflectionHintsRegistrar()
        .registerReflectionHints(hints.reflection(), Node.class, Node.Versions.class);
  }
}
