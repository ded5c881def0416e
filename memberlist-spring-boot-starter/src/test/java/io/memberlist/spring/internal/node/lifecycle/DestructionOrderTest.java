package io.memberlist.spring.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.AliveDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.test.util.AopTestUtils;

/** The starter postpones its own end, and leaves the order of the application's beans alone. */
@Tag("sockets")
class DestructionOrderTest {

  private final List<String> calls = new ArrayList<>();

  private final ApplicationContextRunner plain =
      new ApplicationContextRunner().withAllowCircularReferences(true);

  private final ApplicationContextRunner withStarter =
      plain
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class,
                  MemberlistCoordinatorAutoConfiguration.class,
                  MemberlistOwnershipAutoConfiguration.class,
                  MemberlistRequestsAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
              "memberlist.keep-alive=false",
              "memberlist.leave.propagation-delay=0");

  @Test
  void randomApplicationsEndAsWithoutTheStarter() {
    assertSameOrder(LongStream.range(0, 20));
  }

  @Test
  @Tag("long")
  void furtherRandomApplicationsEndAsWithoutTheStarter() {
    assertSameOrder(LongStream.range(20, 200));
  }

  /** What the node needs is destroyed after the node, so the order differs here. */
  @Test
  void beansThatTheNodeNeedsAreAllDestroyedOnceAlthoughSomeAreWrapped() {
    assertThat(LongStream.range(0, 20))
        .allSatisfy(seed ->
            assertThat(orderOfDestruction(seed, true, true))
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(orderOfDestruction(seed, false, true)));
  }

  private void assertSameOrder(LongStream seeds) {
    assertThat(seeds)
        .allSatisfy(seed ->
            assertThat(orderOfDestruction(seed, true, false))
                .as("seed %d", seed)
                .isEqualTo(orderOfDestruction(seed, false, false)));
  }

  private List<String> orderOfDestruction(long seed, boolean starter, boolean delegate) {
    var application = new AtomicReference<RandomApplication>();
    (starter ? withStarter : plain)
        .withInitializer(context -> {
          var beans = (DefaultListableBeanFactory) context.getBeanFactory();
          application.set(new RandomApplication(seed, beans, starter));
          if (delegate) {
            application.get().addDelegate();
          }
        })
        .run(context -> {
          assertThat(context).as("seed %d", seed).hasNotFailed();
          application.get().useLazyReferences();
        });
    return application.get().destroyed;
  }

  /** Records its destruction, with what the node does at that time. */
  public static class Resource {
    Runnable atClose;

    public void close() {
      atClose.run();
    }
  }

  public static class Admission extends Resource implements AliveDelegate {
    @Override
    public void notifyAlive(Node peer) {}
  }

  /** Hides the destroy method, as the proxy of a bean with a transactional interface does. */
  static class Proxies implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof Admission ? new ProxyFactory(bean).getProxy() : bean;
    }
  }

  @Test
  void onlyWhatTheNodeNeedsIsDestroyedAfterItAndOnce() {
    withStarter
        .withBean(Proxies.class)
        .withBean(
            "early", Resource.class, Resource::new, bean -> bean.setDestroyMethodName("close"))
        .withBean("pool", Resource.class, Resource::new, bean -> bean.setDestroyMethodName("close"))
        .withBean(
            "admission",
            AliveDelegate.class,
            Admission::new,
            bean -> {
              bean.setDestroyMethodName("close");
              bean.setDependsOn("pool");
            })
        .withBean("late", Resource.class, Resource::new, bean -> bean.setDestroyMethodName("close"))
        .run(context -> {
          var node = context.getBean(Memberlist.class);
          for (var name : List.of("early", "pool", "admission", "late")) {
            Resource resource = AopTestUtils.getTargetObject(context.getBean(name));
            resource.atClose = () -> calls.add(name + " " + node.status());
          }
        });

    assertThat(calls)
        .containsExactly("late LEFT", "early LEFT", "admission STOPPED", "pool STOPPED");
  }

  @Test
  void aNeededBeanIsDestroyedAlthoughItInitializesAnotherObjectUnderItsName() {
    class Pool implements BeanFactoryAware, InitializingBean, DisposableBean {
      private AutowireCapableBeanFactory beans;

      @Override
      public void setBeanFactory(BeanFactory factory) {
        beans = (AutowireCapableBeanFactory) factory;
      }

      @Override
      public void afterPropertiesSet() {
        beans.initializeBean((DisposableBean) () -> calls.add("helper"), "pool");
      }

      @Override
      public void destroy() {
        calls.add("pool");
      }
    }

    for (var runner : List.of(plain, withStarter)) {
      calls.clear();
      runner
          .withBean("pool", Pool.class, () -> new Pool())
          .withBean(Admission.class, Admission::new, bean -> bean.setDependsOn("pool"))
          .run(context -> System.gc());

      assertThat(calls).containsExactly("pool");
    }
  }

  class Audit implements DisposableBean {
    @EventListener(ContextClosedEvent.class)
    void flush() {
      calls.add("closed");
    }

    @Override
    public void destroy() {
      calls.add("destroyed");
    }
  }

  /** Each load balancer is a child context, whose events reach the application's listeners. */
  @Test
  @Tag("boot")
  void theLoadBalancersCloseWithoutCallingADestroyedListener() {
    withStarter
        .withConfiguration(
            AutoConfigurations.of(
                LoadBalancerAutoConfiguration.class,
                BlockingLoadBalancerClientAutoConfiguration.class))
        .withBean(Audit.class, Audit::new)
        .run(context -> context.getBean(LoadBalancerClient.class).choose("stock"));

    assertThat(calls).containsExactly("closed", "destroyed");
  }
}
