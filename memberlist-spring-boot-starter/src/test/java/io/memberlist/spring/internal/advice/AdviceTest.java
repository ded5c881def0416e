package io.memberlist.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import com.github.benmanes.caffeine.cache.AsyncLoadingCache;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.internal.cache.CacheEvictions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cloud.loadbalancer.cache.CaffeineBasedLoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheProperties;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.server.WebSession;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import reactor.core.publisher.Mono;

/** What the advice names, and what it leaves out because it is in order or a library's. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
class AdviceTest {

  private static final String NEVER = "0 0 2 29 2 *";

  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  private final List<String> unshared = new ArrayList<>();

  @EnableScheduling
  static class Library {
    @Scheduled(cron = NEVER)
    void cleanUp() {}
  }

  @AfterEach
  void close() {
    context.close();
  }

  private Advice advice(String... properties) {
    TestPropertyValues.of("spring.application.name=shop").and(properties).applyTo(context);
    // As in an instance that joins others: they appear before Spring has scheduled its tasks.
    context.registerBean(
        Holder.class,
        () -> {
          var advice = new Advice(context, () -> unshared);
          advice.secondInstanceAppeared();
          return new Holder(advice);
        });
    context.refresh();
    return context.getBean(Holder.class).advice();
  }

  /** The overview holds the advice, which is no bean. */
  private record Holder(Advice advice) {}

  private static List<String> names(Advice advice, String id) {
    return advice.items().stream()
        .filter(item -> item.id().equals(id))
        .flatMap(item -> item.names().stream())
        .toList();
  }

  @Test
  void itEndsWithWhatItCannotSeeEvenIfItHasFoundNothing(CapturedOutput log) {
    context.registerBean("springSessionRepositoryFilter", Object.class, Object::new);
    var advice = advice();
    advice.servletSessionCreated();

    assertThat(advice.items()).isEmpty();
    assertThat(advice.unseen().orElseThrow())
        .contains("maps", "files", "keys", "rate limits", "Shiro");
    assertThat(log.getAll().strip())
        .containsOnlyOnce("cannot see")
        .endsWith(advice.unseen().orElseThrow());
  }

  @Test
  void switchedOffItSaysNothingAtAll(CapturedOutput log) {
    assertThat(advice("memberlist.advice.enabled=false").unseen()).isEmpty();
    assertThat(log).doesNotContain("cannot see");
  }

  @Test
  void itNamesAllCachesAndWhatMustNotBeShared(CapturedOutput log) {
    unshared.addAll(List.of("a", "b", "c", "d", "e", "f", "g", "attempts"));

    var advice = advice("memberlist.cache-eviction.exclude=attempts");

    assertThat(names(advice, "caches")).containsExactly("a", "b", "c", "d", "e", "f", "g");
    assertThat(log.getAll().strip())
        .contains(": a, b, c, d, e, f, g.", "memberlist.cache-eviction.enabled=true")
        .contains("emptied at any time", "revoked tokens in memberlist.cache-eviction.exclude")
        .endsWith(advice.unseen().orElseThrow());
  }

  @Test
  void itAdvisesToExtendAListOfCachesAndNotToRemoveIt(CapturedOutput log) {
    unshared.add("prices");

    var advice = advice("memberlist.cache-eviction.enabled=true");

    assertThat(names(advice, "caches")).containsExactly("prices");
    assertThat(log).contains("Add them to memberlist.cache-eviction.caches. A shared cache");
  }

  @EnableScheduling
  static class Mail {
    @Scheduled(cron = NEVER)
    void send() {}

    @Scheduled(fixedDelayString = "1d", initialDelayString = "1d")
    void flush() {}

    @Scheduled(initialDelayString = "1d")
    void warmUp() {}

    @Scheduled(cron = NEVER)
    Mono<Void> poll() {
      return Mono.empty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "daily prices, Mail.flush, Library, Mail.sen",
        "'daily prices',Mail.flush\nLibrary",
        "daily prices,\"Mail.flush,Library\"",
        "daily prices,Mail.flush Library"
      })
  void ignoredNamesAreLeftOutAndAnItemGoesWithItsLastName(String list) {
    unshared.add("daily prices");
    context.register(Mail.class, Library.class);

    var advice = advice("memberlist.advice.ignore=" + list);

    assertThat(advice.items()).map(Advice.Item::id).containsExactly("scheduled");
    assertThat(names(advice, "scheduled")).containsExactly("Mail.poll", "Mail.send");
  }

  static class Tenants {
    Tenants(Ownership ownership) {}

    @Scheduled(cron = NEVER)
    void refresh() {}
  }

  record Devices(ObjectProvider<Ownership> ownership, ObjectProvider<TaskScheduler> scheduler) {
    @Scheduled(cron = NEVER)
    void poll() {}
  }

  @Test
  void jobsThatAGuardWouldBreakAreNotNamed() {
    context.registerBean(Ownership.class, () -> mock(Ownership.class));
    context.register(Mail.class, Tenants.class, Devices.class);

    var advice = advice();

    assertThat(advice.items()).map(Advice.Item::id).containsExactly("scheduled");
    assertThat(names(advice, "scheduled")).containsExactly("Mail.flush", "Mail.poll", "Mail.send");
  }

  record Export(String password) implements Runnable {
    @Override
    public void run() {}
  }

  static class Billing implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addCronTask(() -> {}, NEVER);
    }
  }

  record Pool(TaskScheduler scheduler) implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.setTaskScheduler(scheduler);
      tasks.addOneTimeTask(() -> {}, Duration.ofDays(1));
    }
  }

  record Reminders(TaskScheduler scheduler) {}

  @Test
  void jobsThatAreScheduledInCodeAreNamedByTheirClasses(CapturedOutput log) {
    AutoConfigurationPackages.register(context, getClass().getPackageName());
    context.register(Mail.class, Billing.class, Pool.class, Reminders.class);
    context.registerBean(ThreadPoolTaskScheduler.class);
    context.registerBean(
        SchedulingConfigurer.class, () -> tasks -> tasks.addCronTask(new Export("secret"), NEVER));

    assertThat(names(advice(), "scheduled-in-code"))
        .containsExactly("Billing", "Export", "Reminders");
    assertThat(log).contains(": Billing, Export, Reminders.").doesNotContain("secret");
  }

  static class Roles {
    static final Cache<String, String> ALL = Caffeine.newBuilder().build();
    final @Nullable AsyncLoadingCache<String, String> byUser = null;
    final Map<String, String> other = new HashMap<>();

    @Bean
    static Cache<String, String> prices() {
      return Caffeine.newBuilder().build();
    }

    @Bean
    static Cache<Object, Object> stock() {
      return Caffeine.newBuilder().build();
    }

    @Bean
    static CacheManager cacheManager(Cache<Object, Object> stock) {
      var manager = new CaffeineCacheManager();
      manager.registerCustomCache("stock", stock);
      return manager;
    }
  }

  @Test
  void ownCachesAreNamedUnlessSpringManagesThem() {
    AutoConfigurationPackages.register(context, getClass().getPackageName());
    context.register(Roles.class);

    assertThat(names(advice(), "own-caches"))
        .containsExactly("Roles.ALL", "Roles.byUser", "prices");
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:h2:mem:shop;PASSWORD=secret, true",
    "jdbc:h2:./data/shop, true",
    "jdbc:hsqldb:mem:shop, true",
    "jdbc:derby:memory:shop, true",
    "jdbc:sqlite:shop.db, true",
    "jdbc:p6spy:h2:mem:shop, true",
    "jdbc:h2:tcp://db/shop, false",
    "jdbc:h2:./data/shop;AUTO_SERVER=TRUE, false",
    "jdbc:hsqldb:hsql://db/shop, false",
    "jdbc:derby://db/shop, false",
    "jdbc:postgresql://db/shop, false"
  })
  void anEmbeddedDatabaseIsNamedWithoutAConnection(
      String url, boolean embedded, CapturedOutput log) {
    var proxy = mock(DataSource.class);
    context.registerBean("orders", DataSource.class, () -> proxy);

    assertThat(names(advice("spring.datasource.url=" + url), "database"))
        .isEqualTo(embedded ? List.of("orders") : List.of());
    assertThat(log).doesNotContain("secret");
    verifyNoInteractions(proxy);
  }

  @Test
  void eachOfSeveralDataSourcesIsJudgedByItsOwnUrl() {
    var scratch = new JdbcDataSource();
    scratch.setUrl("jdbc:h2:mem:scratch");
    context.registerBean("scratch", DataSource.class, () -> scratch);
    context.registerBean("orders", PGSimpleDataSource.class);

    assertThat(names(advice("spring.datasource.url=jdbc:h2:mem:unused"), "database"))
        .containsExactly("scratch");
  }

  @Lazy
  static class News {
    @GetMapping("/news")
    SseEmitter news() {
      return emitter();
    }

    @GetMapping("/prices")
    ResponseEntity<SseEmitter> prices() {
      return ResponseEntity.ok(emitter());
    }

    SseEmitter emitter() {
      return new SseEmitter();
    }
  }

  @Test
  void handlersOfServerSentEventsAreNamedWithoutCreatingTheirBean() {
    context.registerBean("news", News.class);

    assertThat(names(advice(), "sse")).containsExactly("News.news", "News.prices");
    assertThat(context.getBeanFactory().containsSingleton("news")).isFalse();
  }

  @Test
  void whatBelongsToLibrariesIsNotNamed() {
    AutoConfigurationPackages.register(context, "com.acme.shop");
    context.register(Library.class, Billing.class, Roles.class, News.class);

    assertThat(advice().items()).isEmpty();
  }

  @Test
  void sessionsOfSpringSessionAreNotInMemory() {
    context.registerBean("springSessionRepositoryFilter", Object.class, Object::new);
    var advice = advice();

    advice.servletSessionCreated();

    assertThat(advice.items()).isEmpty();
  }

  @Test
  void reactiveSessionsCountOnceThereIsOne() {
    var manager = new DefaultWebSessionManager();
    context.registerBean("webSessionManager", DefaultWebSessionManager.class, () -> manager);
    var advice = advice();
    assertThat(advice.items()).isEmpty();

    manager
        .getSessionStore()
        .createWebSession()
        .doOnNext(WebSession::start)
        .flatMap(WebSession::save)
        .block();

    assertThat(advice.items()).map(Advice.Item::id).containsExactly("sessions");
  }

  @Test
  void aMistakeInItsPropertiesFailsNothing() {
    assertThat(advice("memberlist.advice.caches=perhaps").items()).isEmpty();
  }

  static class Settings extends CaffeineCacheManager {}

  static final class Tokens extends Settings {}

  /** Stands for the subclass of a manager that has its entries in another store. */
  static class Remote extends CaffeineBasedLoadBalancerCacheManager {
    Remote() {
      super(new LoadBalancerCacheProperties());
    }
  }

  @Test
  void ownCacheManagerClassesAreNamedAlsoBehindTheirProxies() {
    AutoConfigurationPackages.register(context, getClass().getPackageName());
    context.registerBean(
        CacheEvictions.class,
        () ->
            new CacheEvictions(Set.of(), Set.of(), Set.of(), () -> List.of(event -> ""), List::of));
    context.register(Settings.class, Tokens.class, Remote.class, CaffeineCacheManager.class);

    assertThat(names(advice(), "own-caches")).containsExactly("Settings", "Tokens");
  }

  static class Scoped {
    int created;

    @Bean
    @Scope(scopeName = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    PGSimpleDataSource orders() {
      created++;
      return new PGSimpleDataSource();
    }
  }

  @Test
  void theTargetOfAScopedDataSourceIsNotCreated() {
    context.register(Scoped.class);

    assertThat(names(advice("spring.datasource.url=jdbc:h2:mem:shop"), "database"))
        .containsExactly("orders");
    assertThat(context.getBean(Scoped.class).created).isZero();
  }
}
