package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.test.util.ReflectionTestUtils;

/** Passes in the policies of Java 26 and newer, so that it runs on any JDK. */
@ExtendWith(OutputCaptureExtension.class)
class ProxyClassTest {

  private static final FinalFieldPolicy ALLOW = new FinalFieldPolicy(true, field -> true);
  private static final FinalFieldPolicy WARN = new FinalFieldPolicy(false, field -> true);
  private static final FinalFieldPolicy DENY = new FinalFieldPolicy(false, each -> !isFinal(each));
  private static final FinalFieldPolicy FAIL_ON_WARNING =
      new FinalFieldPolicy(false, field -> fail("Java would warn of " + field));

  static class Tenants extends CaffeineCacheManager {
    final List<String> names = List.of("acme");
  }

  static class Regions extends Tenants {}

  static class Peeking extends SimpleCacheManager {
    final boolean has(String name) {
      return lookupCache(name) != null;
    }
  }

  static class Reported extends SimpleCacheManager {
    record Report(Reported manager) {
      boolean has(String name) {
        return manager.lookupCache(name) != null;
      }
    }
  }

  private static boolean isFinal(Field field) {
    return Modifier.isFinal(field.getModifiers());
  }

  private static Object proxy(Object target, FinalFieldPolicy policy) {
    return Proxies.subclass(target.getClass(), policy).orElseThrow().newProxy(target);
  }

  @SuppressWarnings("unchecked")
  static Stream<Cache> springsCaches() {
    var byValue = new ConcurrentMapCacheManager();
    byValue.setBeanClassLoader(ProxyClassTest.class.getClassLoader());
    byValue.setStoreByValue(true);
    return Stream.of(
        new ConcurrentMapCache("maps", false),
        byValue.getCache("by value"),
        new CaffeineCache("caffeine", Caffeine.newBuilder().build()),
        new CaffeineCache("async", Caffeine.newBuilder().buildAsync(), false),
        new JCacheCache(mock(javax.cache.Cache.class)),
        new TransactionAwareCacheDecorator(new ConcurrentMapCache("decorated")));
  }

  static Stream<Object> springsManagers() {
    return Stream.of(
        new ConcurrentMapCacheManager(),
        new CaffeineCacheManager(),
        new CaffeineCacheManager() {},
        new JCacheCacheManager(),
        new SimpleCacheManager(),
        new CompositeCacheManager(),
        new NoOpCacheManager(),
        new TransactionAwareCacheManagerProxy());
  }

  @ParameterizedTest
  @MethodSource({"springsCaches", "springsManagers"})
  void springsClassesAreExtendedWithoutSettingAFinalField(Object target) {
    var subclass = Proxies.subclass(target.getClass(), FAIL_ON_WARNING).orElseThrow();

    assertThat(subclass.copied()).noneMatch(ProxyClassTest::isFinal);
    assertThat(subclass.newProxy(target)).isInstanceOf(target.getClass());
  }

  @ParameterizedTest
  @MethodSource("springsCaches")
  void theGettersOfSpringsCachesAnswerAsOnTheTarget(Cache target) {
    var proxy = proxy(target, DENY);

    assertThat(target.getClass().getMethods())
        .filteredOn(method -> method.getDeclaringClass() != Object.class)
        .filteredOn(
            method ->
                Modifier.isFinal(method.getModifiers())
                    || method.getName().equals("getTargetCache"))
        .isNotEmpty()
        .allSatisfy(
            getter ->
                assertThat(answer(proxy, getter.getName()))
                    .isEqualTo(answer(target, getter.getName())));
  }

  private static Object answer(Object cache, String getter) {
    try {
      return ReflectionTestUtils.invokeMethod(cache, getter);
    } catch (IllegalStateException e) {
      return e.getMessage();
    }
  }

  /** The proxy of an application's final cache extends this class instead. */
  @Test
  @Tag("boot")
  void aProxyOfSpringsBaseClassStillAllowsNullValues() {
    var target =
        mock(
            AbstractValueAdaptingCache.class,
            withSettings().useConstructor(true).defaultAnswer(CALLS_REAL_METHODS));

    var subclass = Proxies.subclass(AbstractValueAdaptingCache.class, FAIL_ON_WARNING);

    var proxy = (AbstractValueAdaptingCache) subclass.orElseThrow().newProxy(target);
    assertThat(proxy.isAllowNullValues()).isTrue();
  }

  @Test
  void anApplicationsClassThatCanReadFinalFieldsGetsTheirCopy() {
    var peeking = new Peeking();
    peeking.setCaches(List.of(new ConcurrentMapCache("prices")));
    peeking.initializeCaches();

    assertThat(((Peeking) proxy(peeking, WARN)).has("prices")).isTrue();
    assertThat(((Tenants) proxy(new Tenants(), WARN)).names).containsExactly("acme");
    assertThat(new Reported.Report((Reported) proxy(new Reported(), WARN)).has("any")).isFalse();
  }

  @Test
  void whereTheCopyIsForbiddenTheParentIsExtendedWithOneWarning(CapturedOutput log) {
    for (int i = 0; i < 2; i++) {
      assertThat(proxy(new Regions(), DENY))
          .isInstanceOf(CaffeineCacheManager.class)
          .isNotInstanceOf(Tenants.class);
    }

    assertThat(log.getAll().lines().filter(line -> line.contains("forbids")))
        .singleElement()
        .asString()
        .contains("WARN", Regions.class.getName(), "--enable-final-field-mutation=ALL-UNNAMED");
  }

  @Test
  void whereTheCopyIsAllowedReflectionFindsTheFieldsOfSpringsManagers() {
    var target = new CaffeineCacheManager();

    assertThat(ReflectionTestUtils.getField(proxy(target, ALLOW), "cacheMap"))
        .isSameAs(ReflectionTestUtils.getField(target, "cacheMap"));
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx1g, false",
    "--enable-final-field-mutation=ALL-UNNAMED --illegal-final-field-mutation=deny, true",
    "'--enable-final-field-mutation=other,ALL-UNNAMED', true",
    "--enable-final-field-mutation=other, false",
    "--illegal-final-field-mutation=allow, true",
    "--illegal-final-field-mutation=allow --illegal-final-field-mutation=deny, false"
  })
  void theOptionsOfJavaAllowTheCopy(String options, boolean allowed) {
    assertThat(FinalFieldPolicy.isAllowedBy(List.of(options.split(" ")))).isEqualTo(allowed);
  }
}
