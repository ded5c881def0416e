package io.memberlist.twins.runner;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.test.VirtualNode;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** One application context of a program, with its node in virtual time and its journal. */
final class Instance implements Journal {

  final String name;
  final HourlyScheduler scheduler;
  final Queue<String> heard = new ConcurrentLinkedQueue<>();
  private final Deployment deployment;
  volatile VirtualNode node;
  volatile ConfigurableApplicationContext context;
  private volatile @Nullable MemberlistEventPublisher listeners;

  Instance(String name, Deployment deployment, Instant now) {
    this.name = name;
    this.deployment = deployment;
    scheduler = new HourlyScheduler(now);
  }

  void start(SpringApplication application, List<String> arguments) {
    application.setRegisterShutdownHook(false);
    application.addInitializers((GenericApplicationContext starting) -> {
      starting.registerBean("taskScheduler", HourlyScheduler.class, () -> scheduler);
      starting.getBeanFactory().registerSingleton("journal", this);
      starting.getBeanFactory().registerSingleton("database", deployment.database);
      starting.getBeanFactory().addBeanPostProcessor(new VirtualNodes());
    });
    context = application.run(arguments.toArray(String[]::new));
    listeners = context.getBeanProvider(MemberlistEventPublisher.class).getIfAvailable();
  }

  /** Waits for the listeners' thread, so that virtual time does not run ahead of it. */
  void awaitListeners() {
    var present = listeners;
    if (present != null && present.isRunning() && !present.awaitDelivered(Time.PATIENCE)) {
      throw new AssertionError("The listeners of " + name + " hang");
    }
  }

  @Override
  public void did(Object work) {
    deployment.work.add(this, work.toString());
  }

  @Override
  public void heard(Object news) {
    heard.add(news.toString());
  }

  private final class VirtualNodes implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
      if (bean instanceof Memberlist real) {
        node = deployment.time.cluster.add(real.config());
        return node.memberlist();
      }
      return bean;
    }
  }
}
