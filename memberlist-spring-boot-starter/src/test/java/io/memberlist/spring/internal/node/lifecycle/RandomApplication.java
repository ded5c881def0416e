package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.AliveDelegate;
import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.request.ClusterRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.ManagedList;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ReflectionUtils;

/**
 * A few beans that refer to each other in all ordinary ways, and to the starter's beans if there
 * are any. A seed gives the same application with and without the starter.
 */
final class RandomApplication {

  private static final List<Class<?>> OF_THE_STARTER =
      List.of(
          Memberlist.class,
          NodeTags.class,
          ClusterEventPublisher.class,
          ClusterRequests.class,
          Ownership.class,
          MemberlistCoordinator.class);

  /** The names of the beans, in the order of their destruction. */
  final List<String> destroyed = new ArrayList<>();

  private final List<Object> lazyReferences = new ArrayList<>();
  private final DefaultListableBeanFactory beans;
  private final boolean withStarter;
  private final Random random;
  private final int size;

  RandomApplication(long seed, DefaultListableBeanFactory beans, boolean withStarter) {
    this.beans = beans;
    this.withStarter = withStarter;
    random = new Random(seed);
    size = 4 + random.nextInt(12);
    for (int i = 0; i < size; i++) {
      define("bean" + i);
    }
    wrapSomeBeans();
  }

  /** Has a post-processor put wrappers without a destroy method in the place of some beans. */
  private void wrapSomeBeans() {
    var wrapped = random.ints(size / 2, 0, size).mapToObj(i -> "bean" + i).toList();
    beans.setAllowRawInjectionDespiteWrapping(true);
    beans.addBeanPostProcessor(
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof Service && wrapped.contains(name) ? new Service() {} : bean;
          }
        });
  }

  /** Adds a delegate, through which the node needs one of the beans and all that it refers to. */
  void addDelegate() {
    var definition = new RootBeanDefinition(AliveDelegate.class, () -> peer -> {});
    var needed = "bean" + random.nextInt(size);
    beans.registerBeanDefinition("admission", definition);
    beans.registerDependentBean(needed, "admission");
  }

  /** Spring records the dependency behind a lazy reference at its first use. */
  void useLazyReferences() {
    for (int i = 0; i < lazyReferences.size(); i++) { // A use may create beans with further ones.
      var unused = lazyReferences.get(i).toString();
    }
  }

  private void define(String name) {
    var references = new ManagedList<RuntimeBeanReference>();
    var atInit = new ArrayList<Runnable>();
    for (int i = random.nextInt(4); i > 0; i--) {
      var other = "bean" + random.nextInt(size);
      var ours = OF_THE_STARTER.get(random.nextInt(OF_THE_STARTER.size()));
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> references.add(new RuntimeBeanReference(other));
        case 3 -> atInit.add(() -> referLazily(name, "service", other));
        case 4 -> atInit.add(() -> beans.getBean(other));
        case 5 -> atInit.add(() -> registerByHand(name + ".writer"));
        case 6 -> {
          if (withStarter) {
            references.add(new RuntimeBeanReference(ours));
          }
        }
        default -> {
          var field = random.nextBoolean() ? "memberlist" : "memberlistClusterEvents";
          if (withStarter) {
            atInit.add(() -> referLazily(name, field, field));
          }
        }
      }
    }
    var kinds = List.of(Plain.class, Disposable.class, Disposable.class, Factory.class);
    var definition = new RootBeanDefinition(kinds.get(random.nextInt(kinds.size())));
    definition.setLazyInit(random.nextInt(8) == 0);
    definition
        .getPropertyValues()
        .add("references", references)
        .add("atInit", (Runnable) () -> atInit.forEach(Runnable::run))
        .add("atDestruction", (Runnable) () -> destroyed.add(name));
    beans.registerBeanDefinition(name, definition);
  }

  private void registerByHand(String name) {
    if (!beans.containsSingleton(name)) {
      beans.registerSingleton(name, new Object());
      beans.registerDisposableBean(name, () -> destroyed.add(name));
    }
  }

  private void referLazily(String from, String field, String to) {
    var dependency =
        new DependencyDescriptor(ReflectionUtils.findField(LazyFields.class, field), true) {
          @Override
          public String getDependencyName() {
            return to;
          }
        };
    if (!from.equals(to)) {
      lazyReferences.add(beans.resolveDependency(dependency, from));
    }
  }

  static class LazyFields {
    @Lazy Service service;
    @Lazy Memberlist memberlist;
    @Lazy ClusterEventPublisher memberlistClusterEvents;
  }

  public interface Service {}

  public abstract static class Part implements InitializingBean {
    private Runnable atInit;
    Runnable atDestruction;

    public void setReferences(List<Object> references) {}

    public void setAtInit(Runnable atInit) {
      this.atInit = atInit;
    }

    public void setAtDestruction(Runnable atDestruction) {
      this.atDestruction = atDestruction;
    }

    @Override
    public void afterPropertiesSet() {
      atInit.run();
    }
  }

  public static class Plain extends Part implements Service {}

  public static class Disposable extends Plain implements DisposableBean {
    @Override
    public void destroy() {
      atDestruction.run();
    }
  }

  public static class Factory extends Part implements FactoryBean<Service>, DisposableBean {
    @Override
    public Service getObject() {
      return new Plain();
    }

    @Override
    public Class<?> getObjectType() {
      return Service.class;
    }

    @Override
    public void destroy() {
      atDestruction.run();
    }
  }
}
