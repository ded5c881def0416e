package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.internal.events.HeardTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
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
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** A manager whose class is final, as every Kotlin class is by default, is shared or refused. */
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
    @Autowired CaffeineCacheManager bySuperclass;
    @Autowired CacheManager byInterface;
    @Autowired List<CacheManager> all;
  }

  @Test
  void anyOtherTypeThanItsClassGetsTheProxy() {
    start(User.class, Factory.class, Extended.class);
    var user = context.getBean(User.class);

    user.byInterface.getCache("prices").evict("tea");
    user.bySuperclass.getCache("prices").evict("milk");

    assertThat(user.all).hasSize(2);
    assertThat(sent)
        .containsExactly(Evictions.ofText("prices", "tea"), Evictions.ofText("prices", "milk"));
  }

  record Constructed(Extended manager) {}

  record Listed(List<Extended> managers) {}

  record Optionally(Optional<Extended> manager) {}

  static Stream<List<Class<?>>> injectionsByClass() {
    return Stream.<Class<?>>of(Constructed.class, Listed.class, Optionally.class)
        .flatMap(user -> Stream.of(List.of(user, Extended.class), List.of(Extended.class, user)));
  }

  @ParameterizedTest
  @MethodSource("injectionsByClass")
  void anInjectionByItsClassStopsTheStartup(List<Class<?>> beans) {
    assertThatThrownBy(() -> start(beans.toArray(Class<?>[]::new)))
        .rootCause()
        .hasMessageContainingAll(Extended.class.getName(), "Inject it as a CacheManager");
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

  static class Early implements BeanPostProcessor {
    @Autowired CacheManager manager;
  }

  @Test
  void aManagerThatAPostProcessorNeedsHasItsProxy() {
    start(Early.class, Extended.class);

    context.getBean(Early.class).manager.getCache("prices").evict("tea");

    assertThat(sent).containsExactly(Evictions.ofText("prices", "tea"));
  }

  static class Earliest extends Early implements PriorityOrdered {
    Earliest(CacheManager manager) {}

    @Override
    public int getOrder() {
      return 0;
    }
  }

  @Test
  void oneThatIsCreatedBeforeAnyProxyCanBeStopsTheStartup() {
    context.registerBean(Earliest.class, () -> new Earliest(context.getBean(CacheManager.class)));

    assertThatThrownBy(() -> start(Extended.class)).hasMessageContaining("with @Lazy");
  }
}
