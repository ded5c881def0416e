package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.test.AllFeatures;
import io.memberlist.spring.test.ReactiveDatabase;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

/** With all features on, a bean that the application has removed can be collected. */
@Tag("boot")
@Tag("sockets")
class RemovedBeansTest {

  static class Client implements DisposableBean {
    @Override
    public void destroy() {}
  }

  record Settings(String tenant) {}

  static class Job {
    @Scheduled(cron = "0 0 2 1 1 *")
    @RunOnCoordinator
    public void run() {}
  }

  static class Cached {
    @CacheEvict("prices")
    public void change(String sku) {}
  }

  static class Listener {
    @EventListener
    public void joined(NodeJoinedEvent event) {}
  }

  static class NodeUser {
    @Autowired(required = false)
    Memberlist node;

    @Autowired(required = false)
    ClusterEventPublisher publisher;
  }

  private static final Map<String, Supplier<Object>> KINDS =
      Map.ofEntries(
          Map.entry("plain", Object::new),
          Map.entry("disposable", Client::new),
          Map.entry("record", () -> new Settings("a")),
          Map.entry("job", Job::new),
          Map.entry("evicting", Cached::new),
          Map.entry("listener", Listener::new),
          Map.entry("user of the node", NodeUser::new),
          Map.entry("cache", () -> new ConcurrentMapCache("tenants")),
          Map.entry("cache manager", () -> new ConcurrentMapCacheManager("tenants")),
          Map.entry("data source", JdbcDataSource::new),
          Map.entry("reactive transaction manager", ReactiveDatabase::new));

  static class Tenants implements BeanFactoryPostProcessor {
    final Map<String, WeakReference<Object>> created = new TreeMap<>();
    DefaultListableBeanFactory beans;

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
      beans = (DefaultListableBeanFactory) factory;
      KINDS.forEach((kind, supplier) -> define("early " + kind, supplier));
    }

    void define(String name, Supplier<Object> supplier) {
      var definition = new RootBeanDefinition(supplier.get().getClass());
      definition.setAutowireCandidate(false);
      definition.setInstanceSupplier(() -> {
        var bean = supplier.get();
        created.put(name, new WeakReference<>(bean));
        return bean;
      });
      beans.registerBeanDefinition(name, definition);
    }

    List<String> inHeap() {
      System.gc();
      return created.keySet().stream().filter(name -> created.get(name).get() != null).toList();
    }
  }

  @ParameterizedTest(name = "with the starter: {0}")
  @ValueSource(booleans = {false, true})
  void noKindOfBeanStaysInTheHeap(boolean starter) {
    try (var application = AllFeatures.start(Tenants.class, "memberlist.enabled=" + starter)) {
      var tenants = application.context().getBean(Tenants.class);
      KINDS.forEach((kind, supplier) -> {
        tenants.define("late " + kind, supplier);
        tenants.beans.getBean("late " + kind);
      });
      assertThat(tenants.inHeap()).hasSize(2 * KINDS.size());

      tenants.created.keySet().forEach(tenants.beans::removeBeanDefinition);
      tenants.created.remove("early job"); // Spring keeps the tasks that it has found at startup.
      tenants.created.remove("late job"); // It stays until another job is scheduled or removed.

      Nodes.await().untilAsserted(() -> assertThat(tenants.inHeap()).isEmpty());
    }
  }
}
