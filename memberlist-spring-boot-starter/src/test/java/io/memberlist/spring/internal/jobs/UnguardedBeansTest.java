package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.RunOnCoordinator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.OverridingClassLoader;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** What has no {@code @RunOnCoordinator} stays as the application made it. */
@Tag("sockets")
class UnguardedBeansTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
          .withPropertyValues("memberlist.bind-addr=127.0.0.1", "memberlist.bind-port=0");

  public static class Absent {}

  public static class Client {
    public void reportTo(Absent metrics) {}
  }

  public static class GuardedClient {
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void reportTo(Absent metrics) {}
  }

  record Factory(Object product) implements FactoryBean<Object> {
    @Override
    public Object getObject() {
      return product;
    }

    @Override
    public Class<?> getObjectType() {
      return product.getClass();
    }
  }

  private static Object withoutAbsent(Class<?> type) throws ReflectiveOperationException {
    var loader =
        new OverridingClassLoader(type.getClassLoader()) {
          @Override
          protected boolean isEligibleForOverriding(String name) {
            return name.equals(type.getName());
          }

          @Override
          public Class<?> loadClass(String name) throws ClassNotFoundException {
            if (name.equals(Absent.class.getName())) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name);
          }
        };
    return BeanUtils.instantiateClass(loader.loadClass(type.getName()).getConstructor());
  }

  @Test
  void theProductOfAFactoryMayMentionAnAbsentClass() throws Exception {
    var client = withoutAbsent(Client.class);
    runner
        .withBean("client", Factory.class, () -> new Factory(client))
        .run(context -> assertThat(context.getBean("client")).isSameAs(client));
  }

  @Test
  void suchAProductIsRefusedIfItWouldLoseAGuard() throws Exception {
    var client = withoutAbsent(GuardedClient.class);
    runner
        .withBean("client", Factory.class, () -> new Factory(client))
        .run(context ->
            assertThatThrownBy(() -> context.getBean("client"))
                .hasStackTraceContaining("@RunOnCoordinator needs a proxy of")
                .hasRootCauseInstanceOf(ClassNotFoundException.class));
  }

  @EnableScheduling
  static class OwnScheduler implements SchedulingConfigurer {
    final ThreadPoolTaskScheduler pool;
    ScheduledTaskRegistrar registrar;

    OwnScheduler(ThreadPoolTaskScheduler pool) {
      this.pool = pool;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.setTaskScheduler(pool);
      registrar = tasks;
    }
  }

  static class Job {
    @Scheduled(cron = "0 0 0 1 1 *")
    @RunOnCoordinator
    public void run() {}
  }

  @Test
  void theRegistrarKeepsItsSchedulerUntilThereIsAGuardedJob() {
    runner
        .withBean(ThreadPoolTaskScheduler.class)
        .withUserConfiguration(OwnScheduler.class)
        .withBean("job", Job.class, Job::new, bean -> bean.setLazyInit(true))
        .run(context -> {
          var own = context.getBean(OwnScheduler.class);
          assertThat(own.registrar.getScheduler()).isSameAs(own.pool);

          context.getBean("job");

          assertThat(own.registrar.getScheduler()).isInstanceOf(JobScheduler.class);
        });
  }
}
