package io.memberlist.spring.internal.actuate;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Registers the endpoint's responses, which are this package's records, for serialization in a
 * native image.
 */
final class EndpointRuntimeHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    if (!ClassUtils.isPresent(
        "org.springframework.boot.actuate.endpoint.web.WebEndpointResponse", classLoader)) {
      return; // The records cannot be loaded without the actuator's interfaces.
    }
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.setResourceLoader(new DefaultResourceLoader(classLoader));
    scanner.addIncludeFilter(new AssignableTypeFilter(Record.class));
    var registrar = new BindingReflectionHintsRegistrar();
    for (var response : scanner.findCandidateComponents(getClass().getPackageName())) {
      var name = String.valueOf(response.getBeanClassName());
      registrar.registerReflectionHints(
          hints.reflection(), ClassUtils.resolveClassName(name, classLoader));
    }
  }
}
