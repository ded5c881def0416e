package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.cache.shared.AnnotatedCaches;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.context.annotation.Lazy;

/** All caching annotations are found, and Spring keeps nothing for the methods without one. */
class AnnotatedCachesTest {

  @EnableCaching
  static class Caching {}

  @Lazy
  static class CreatedLater {
    @CacheEvict("lazy")
    public void change() {}

    public void plain() {}
  }

  interface Catalog {
    @Cacheable("interface")
    String find(String sku);
  }

  static class Products implements Catalog {
    @Override
    public String find(String sku) {
      return sku;
    }

    public void plain() {}
  }

  interface Repository {
    @Cacheable("product")
    String find(String sku);
  }

  static class Repositories implements FactoryBean<Repository> {
    @Override
    public Repository getObject() {
      return (Repository) new ProxyFactory((Repository) sku -> sku).getProxy();
    }

    @Override
    public Class<?> getObjectType() {
      return Repository.class;
    }
  }

  /** Notes the methods for which Spring's source keeps an entry. */
  @SuppressWarnings("serial")
  static class Source extends AnnotationCacheOperationSource {
    final Set<String> remembered = new HashSet<>();

    @Override
    public Collection<CacheOperation> getCacheOperations(Method method, Class<?> type) {
      remembered.add(method.getName());
      return super.getCacheOperations(method, type);
    }
  }

  private final Source source = new Source();

  @Test
  void theCachesOfALazyBeanAnInterfaceAndAFactorysProductAreFound() {
    new ApplicationContextRunner()
        .withBean(CacheManager.class, ConcurrentMapCacheManager::new)
        .withUserConfiguration(
            Caching.class, CreatedLater.class, Products.class, Repositories.class)
        .run(context -> {
          context.getBean(CacheInterceptor.class).setCacheOperationSource(source);

          assertThat(AnnotatedCaches.names(context.getBeanFactory()))
              .containsExactly("interface", "lazy", "product");
          assertThat(source.remembered).containsOnly("change", "find");
        });
  }

  @Test
  void theAdvisorOfEvictingMethodsLeavesNoEntryForAnotherMethod() {
    var advisor = new EvictingMethods(source);

    assertThat(CreatedLater.class.getMethods())
        .filteredOn(method -> advisor.matches(method, CreatedLater.class))
        .extracting(Method::getName)
        .containsExactly("change");
    assertThat(source.remembered).containsOnly("change");
  }
}
