package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.internal.events.HeardTypes;
import jakarta.annotation.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** A manager whose class is final, as every Kotlin class is by default, can still be injected. */
@ExtendWith(OutputCaptureExtension.class)
class FinalCacheManagerTest extends EvictingContext {

  static final class Extended extends CaffeineCacheManager {}

  record Own(Cache cache) implements CacheManager {
    @Override
    public Cache getCache(String name) {
      return cache;
    }

    @Override
    public Collection<String> getCacheNames() {
      return List.of(cache.getName());
    }
  }

  static class Factory {
    @Bean
    @Primary
    Own own() {
      return new Own(new ConcurrentMapCache("prices"));
    }
  }

  static class User {
    @Autowired Own own;
    @Autowired Extended extended;
    @Autowired ObjectProvider<Extended> provider;
    @Autowired CaffeineCacheManager bySuperclass;
    @Autowired CacheManager byInterface;
    @Autowired List<CacheManager> all;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itsClassGetsTheManagerWithAWarningAndOtherTypesTheProxy(
      boolean userFirst, CapturedOutput output) {
    if (userFirst) {
      start(User.class, Factory.class, Extended.class);
    } else {
      context.registerBean("own", Own.class, () -> new Factory().own(), it -> it.setPrimary(true));
      start(Extended.class, User.class);
    }
    var user = context.getBean(User.class);
    user.own.cache().put("tea", 1);
    user.extended.getCache("prices").put("milk", 2);

    user.byInterface.getCache("prices").evict("tea");
    user.bySuperclass.getCache("prices").evict("milk");

    assertThat(user.own.cache().get("tea")).isNull();
    assertThat(user.provider.getObject().getCache("prices").get("milk")).isNull();
    assertThat(user.all).hasSize(2);
    assertThat(sent)
        .containsExactly(Evictions.ofText("prices", "tea"), Evictions.ofText("prices", "milk"));
    assertThat(output.getOut())
        .containsOnlyOnce("is injected by its class " + Extended.class.getName())
        .containsOnlyOnce("is injected by its class " + Own.class.getName());
  }

  @Test
  void nothingIsLoggedUnlessItIsInjectedByClass(CapturedOutput output) {
    start(Extended.class);

    assertThat(output).doesNotContain("is injected by its class");
  }

  static class Pair {
    final Extended first = new Extended();
    final Extended second = new Extended();
  }

  static class Chooser {
    @Autowired
    @Qualifier("second")
    Extended qualified;

    @Autowired
    @Qualifier("second")
    ObjectProvider<Extended> provided;

    @Resource(name = "second")
    Extended resource;

    @Autowired Extended first;
  }

  @ParameterizedTest
  @ValueSource(classes = {Extended.class, CacheManager.class})
  <T> void ofTwoWithOneClassAQualifierOrANameChooses(Class<T> declared) {
    var pair = new Pair();
    context.registerBean("first", Extended.class, () -> pair.first);
    context.registerBean("second", declared, () -> declared.cast(pair.second));

    start(Chooser.class);

    var chooser = context.getBean(Chooser.class);
    assertThat(chooser.first).isSameAs(pair.first);
    assertThat(List.of(chooser.qualified, chooser.provided.getObject(), chooser.resource))
        .allSatisfy(manager -> assertThat(manager).isSameAs(pair.second));
    assertThat(context.getBean("second", Extended.class)).isSameAs(pair.second);
    context.getBean("second", CacheManager.class).getCache("prices").evict("tea");
    assertThat(sent).containsExactly(Evictions.ofText("prices", "tea"));
  }

  record Constructed(Extended manager) {}

  @Test
  void orElseThePrimary() {
    var pair = new Pair();
    context.registerBean("manager", Extended.class, () -> pair.first);
    context.registerBean("second", Extended.class, () -> pair.second, it -> it.setPrimary(true));

    start(Constructed.class);

    assertThat(context.getBean(Constructed.class).manager).isSameAs(pair.second);
  }

  @ParameterizedTest
  @ValueSource(classes = {Extended.class, CacheManager.class})
  <T> void otherwiseNeitherIsGuessed(Class<T> declared, CapturedOutput output) {
    context.registerBean("second", declared, () -> declared.cast(new Extended()));

    assertThatThrownBy(() -> start(Extended.class, Constructed.class))
        .isInstanceOf(UnsatisfiedDependencyException.class);
    assertThat(output).contains("Choose one with a @Qualifier");
  }

  static class Optionals {
    @Autowired Optional<Extended> any;

    @Autowired
    @Qualifier("absent")
    Optional<Extended> absent;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOptionalGetsThePrimaryButNoneWithAnotherQualifier(boolean alone) {
    var pair = new Pair();
    context.registerBean("first", Extended.class, () -> pair.first, it -> it.setPrimary(true));
    if (!alone) {
      context.registerBean("second", Extended.class, () -> pair.second);
    }

    start(Optionals.class);

    assertThat(context.getBean(Optionals.class).any).containsSame(pair.first);
    assertThat(context.getBean(Optionals.class).absent).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFallbackLosesAndAnAliasWins(boolean fallback) {
    var pair = new Pair();
    context.registerBean("first", Extended.class, () -> pair.first, it -> it.setFallback(fallback));
    context.registerBean("second", Extended.class, () -> pair.second);
    context.registerAlias("second", fallback ? "other" : "manager");

    start(Constructed.class);

    assertThat(context.getBean(Constructed.class).manager).isSameAs(pair.second);
  }

  static class Layers {
    Extended behind;

    @Bean
    @Primary
    Extended front(Extended other) {
      behind = other;
      return new Extended();
    }

    @Bean
    Extended back() {
      return new Extended();
    }
  }

  @Test
  void aPrimaryInFrontGetsTheOther() {
    start(Layers.class);

    assertThat(context.getBean(Layers.class).behind)
        .isSameAs(context.getBean("back", Extended.class));
  }

  static final class Circular extends CaffeineCacheManager {
    @Autowired CircularUser user;
  }

  static class CircularUser {
    @Autowired Circular manager;
  }

  @Test
  void aPrimaryInACircularReferenceIsNotPassedOver() {
    var primary = new Circular();
    context.registerBean("first", Circular.class, () -> primary, it -> it.setPrimary(true));
    context.registerBean("second", Circular.class, Circular::new);

    start(CircularUser.class);

    assertThat(context.getBean(CircularUser.class).manager).isSameAs(primary);
  }

  @EnableScheduling
  static class Calls {
    final List<Object> all = new ArrayList<>();

    @EventListener
    void on(Integer result) {
      all.add(result);
    }
  }

  @ClusterEvent("settings-changed")
  record Changed(String key) {}

  static final class Listening extends CaffeineCacheManager {
    @Autowired Calls calls;

    @EventListener(condition = "!#event.key().isEmpty()")
    int on(Changed event) {
      calls.all.add(event.key());
      return 1;
    }

    @Scheduled(cron = "0 0 2 29 2 *")
    void sweep() {
      calls.all.add("swept");
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void itsListenersAndJobsRunAsWithoutSharing(boolean shared, boolean lazy, CapturedOutput output) {
    context.registerBean(Listening.class, it -> it.setLazyInit(lazy));
    if (shared) {
      start(Calls.class);
    } else {
      context.register(Calls.class);
      context.refresh();
    }

    context.publishEvent(new Changed(""));
    context.publishEvent(new Changed("tea"));
    var jobs = context.getBean(ScheduledTaskHolder.class).getScheduledTasks();
    jobs.forEach(job -> job.getTask().getRunnable().run());

    assertThat(context.getBean(Calls.class).all).containsExactly("tea", 1, "swept");
    assertThat(new HeardTypes(context).types()).contains(Changed.class);
    assertThat(context.getBeansOfType(CacheManager.class)).hasSize(1);
    assertThat(output).doesNotContain("cannot be extended");
  }

  static class ListeningParent extends CaffeineCacheManager {
    @Autowired Calls calls;

    @EventListener
    public void inherited(Changed event) {
      calls.all.add(event.key());
    }
  }

  static final class Inheriting extends ListeningParent {}

  static final class Mixed extends ListeningParent {
    @EventListener
    public void own(Changed event) {}
  }

  @Test
  void anInheritedListenerRunsOnce() {
    start(Calls.class, Inheriting.class);

    context.publishEvent(new Changed("tea"));

    assertThat(context.getBean(Calls.class).all).containsExactly("tea");
  }

  @Test
  void aListenerThatWouldNeverBeCalledStopsTheStartup() {
    assertThatThrownBy(() -> start(Calls.class, Mixed.class))
        .hasMessageContaining("methods are not called. Move them to another bean");
  }

  @Test
  void afterTheStartupItIsOnlyLogged(CapturedOutput output) {
    context.registerBean("late", Mixed.class, it -> it.setScope("prototype"));
    context.registerBean(Calls.class);
    start(Inheriting.class);

    assertThat(context.getBean("late")).isNotNull();
    assertThat(output).contains("methods are not called");
  }

  record Listed(List<Extended> managers) {}

  @Test
  void aListThatWouldLackManagersFailsTheStartWithTheRemedy() {
    context.registerBean("second", Extended.class, Extended::new, it -> it.setPrimary(true));

    assertThatThrownBy(() -> start(Extended.class, Listed.class))
        .hasStackTraceContaining("Inject them as CacheManagers");
  }

  static class Early implements BeanPostProcessor {
    @Autowired Extended manager;
  }

  @Test
  void oneThatIsCreatedTooEarlyForAProxyIsInjectedAsItIs() {
    start(Early.class, User.class, Factory.class, Extended.class);

    assertThat(context.getBean(User.class).extended).isSameAs(context.getBean(Early.class).manager);
  }
}
