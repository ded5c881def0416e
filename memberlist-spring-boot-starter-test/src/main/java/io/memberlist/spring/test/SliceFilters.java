package io.memberlist.spring.test;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.TypeFilterUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Keeps components out of the contexts of {@link MemberlistTest}. Spring Boot's own support for
 * this has different packages in 3.5 and 4.
 */
final class SliceFilters implements ContextCustomizerFactory {

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    var slice = TestContextAnnotationUtils.findMergedAnnotation(testClass, MemberlistTest.class);
    return slice == null
        ? null
        : new Customizer(List.of(slice.includeFilters()), List.of(slice.excludeFilters()));
  }

  /** Equal annotations give equal customizers, so Spring can cache the contexts. */
  private record Customizer(List<ComponentScan.Filter> include, List<ComponentScan.Filter> exclude)
      implements ContextCustomizer {

    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      context
          .getBeanFactory()
          .registerSingleton(
              SliceFilters.class.getName(),
              new Filter(create(include, context), create(exclude, context)));
    }

    private static List<TypeFilter> create(
        List<ComponentScan.Filter> filters, ConfigurableApplicationContext context) {
      var registry = (BeanDefinitionRegistry) context.getBeanFactory();
      return filters.stream()
          .map(filter -> AnnotationUtils.getAnnotationAttributes(null, filter))
          .flatMap(filter ->
              TypeFilterUtils.createTypeFiltersFor(
                  filter, context.getEnvironment(), context, registry)
                  .stream())
          .toList();
    }
  }

  private static final class Filter extends TypeExcludeFilter {

    private final List<TypeFilter> include;
    private final List<TypeFilter> exclude;

    Filter(List<TypeFilter> include, List<TypeFilter> exclude) {
      this.include = include;
      this.exclude = exclude;
    }

    @Override
    public boolean match(MetadataReader type, MetadataReaderFactory types) throws IOException {
      return !anyMatches(include, type, types) || anyMatches(exclude, type, types);
    }

    private static boolean anyMatches(
        List<TypeFilter> filters, MetadataReader type, MetadataReaderFactory types)
        throws IOException {
      for (var filter : filters) {
        if (filter.match(type, types)) {
          return true;
        }
      }
      return false;
    }

    /** The superclass refuses to be compared, and this filter is in no key of a cache. */
    @Override
    public boolean equals(@Nullable Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(this);
    }
  }
}
