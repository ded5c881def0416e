package io.memberlist.spring.internal.request;

import io.memberlist.spring.request.ClusterRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.ReflectiveRuntimeHintsRegistrar;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Scans the application's packages for requests, so that a native image also has hints for those
 * that are only sent, and appear in no handler.
 */
final class RequestHints implements BeanFactoryInitializationAotProcessor {

  @Override
  public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
      ConfigurableListableBeanFactory beans) {
    if (!AutoConfigurationPackages.has(beans)) {
      return null;
    }
    var loader = beans.getBeanClassLoader();
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.setResourceLoader(new DefaultResourceLoader(loader));
    scanner.addIncludeFilter(new AnnotationTypeFilter(ClusterRequest.class, false));
    var requests =
        AutoConfigurationPackages.get(beans).stream()
            .flatMap(name -> scanner.findCandidateComponents(name).stream())
            .map(found ->
                ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()), loader))
            .toArray(Class<?>[]::new);
    return (context, code) ->
        new ReflectiveRuntimeHintsRegistrar()
            .registerRuntimeHints(context.getRuntimeHints(), requests);
  }
}
