package io.memberlist.spring.internal.request;

import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.Question;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.annotation.ReflectiveProcessor;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Registers native image hints for handlers, requests and answers. It scans the application's
 * packages for requests that are only sent, and so appear in no handler.
 */
public final class RequestHints
    implements ReflectiveProcessor, BeanFactoryInitializationAotProcessor {

  @Override
  public void registerReflectionHints(ReflectionHints hints, AnnotatedElement element) {
    if (element instanceof Method method && method.getParameterCount() > 0) {
      hints.registerMethod(method, ExecutableMode.INVOKE);
      registerReflectionHints(hints, method.getParameterTypes()[0]);
    } else if (element instanceof Class<?> request && Question.class.isAssignableFrom(request)) {
      new BindingReflectionHintsRegistrar()
          .registerReflectionHints(hints, request, Payloads.answerOf(request).getType());
    }
  }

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
            .map(
                found ->
                    ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()), loader))
            .toList();
    return (context, code) ->
        requests.forEach(
            each -> registerReflectionHints(context.getRuntimeHints().reflection(), each));
  }
}
