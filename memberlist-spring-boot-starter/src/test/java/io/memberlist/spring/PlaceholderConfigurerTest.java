package io.memberlist.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.cache.CacheEvictions;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.cache.UnsharedCaches;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/** Settings in the file of an application's own placeholder configurer. */
class PlaceholderConfigurerTest {

  private static final String ENABLED = "memberlist.cache-eviction.enabled";
  private static final String EXCLUDE = "memberlist.cache-eviction.exclude";

  private static ApplicationContextRunner withInFile(String name, String value) {
    var file = new Properties();
    file.setProperty(name, value);
    var configurer = new PropertySourcesPlaceholderConfigurer();
    configurer.setProperties(file);
    return with(configurer);
  }

  private static ApplicationContextRunner with(PropertySourcesPlaceholderConfigurer configurer) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class,
                MemberlistClusterEventsAutoConfiguration.class,
                MemberlistCacheEvictionAutoConfiguration.class,
                MemberlistOwnershipAutoConfiguration.class))
        .withPropertyValues("memberlist.auto-startup=false", "spring.application.name=shop")
        .withBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer)
        .withBean(CacheManager.class, () -> new ConcurrentMapCacheManager("prices", "logins"));
  }

  private static void assertSharesOnlyPrices(ApplicationContextRunner runner) {
    runner
        .withPropertyValues(ENABLED + "=true")
        .run(context -> {
          assertThat(context.getBean(CacheEvictions.class).names()).containsExactly("prices");
          assertThat(UnsharedCaches.in(context.getBeanFactory())).isEmpty();
        });
  }

  @Test
  void theNodeGetsThem() {
    withInFile("memberlist.name", "from-file")
        .run(context ->
            assertThat(context.getBean(Memberlist.class).config().name()).isEqualTo("from-file"));
  }

  @Test
  void aCacheIsExcluded() {
    assertSharesOnlyPrices(withInFile(EXCLUDE, "logins"));
  }

  @Test
  void aPlaceholderIsResolvedFromIt() {
    assertSharesOnlyPrices(
        withInFile("shop.state", "logins").withPropertyValues(EXCLUDE + "=${shop.state}"));
  }

  @Test
  void theEnvironmentWins() {
    assertSharesOnlyPrices(withInFile(EXCLUDE, "prices").withPropertyValues(EXCLUDE + "=logins"));
  }

  @Test
  void theEnvironmentAppliesBesideAConfigurerWithSourcesOfItsOwn() {
    var sources = new MutablePropertySources();
    sources.addLast(new MapPropertySource("own", Map.of("memberlist.auto-startup", "false")));
    var configurer = new PropertySourcesPlaceholderConfigurer();
    configurer.setPropertySources(sources);

    assertSharesOnlyPrices(with(configurer).withPropertyValues(EXCLUDE + "=logins"));
  }

  @Test
  void ownershipGetsThem() {
    assertThatThrownBy(() ->
            withInFile("memberlist.ownership.min-members", "-1")
                .run(context -> context.getBean(Ownership.class).isMine("key")))
        .hasStackTraceContaining("memberlist.ownership.min-members");
  }

  @Test
  void evictionCannotBeSwitchedOnThere() {
    withInFile(ENABLED, "true")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll(ENABLED, "spring.config.import"));
  }

  @Test
  void aSwitchThatChangesNothingMayStay() {
    withInFile(ENABLED, "false").run(context -> assertThat(context).hasNotFailed());
    withInFile(ENABLED, "true")
        .withPropertyValues(ENABLED + "=false")
        .run(context -> assertThat(context).hasNotFailed());
  }
}
