package io.memberlist.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import java.util.HashSet;
import org.junit.jupiter.api.Test;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.boot.Banner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.task.configuration.EnableTask;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A job of Spring Batch or Spring Cloud Task exits when its work is done, as it would alone. */
class JobsTest {

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Service {
    @Bean
    CommandLineRunner warmUp() {
      return arguments -> {};
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class BatchJob {
    @Bean
    Job job(JobRepository repository) {
      var step =
          new StepBuilder("step", repository).tasklet((done, chunk) -> RepeatStatus.FINISHED);
      return new JobBuilder("job", repository).start(step.build()).build();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableTask
  @Import(Service.class)
  static class Task {}

  @Test
  void aBatchJobExits() {
    assertThat(staysRunning(BatchJob.class)).isFalse();
  }

  @Test
  void aTaskExits() {
    assertThat(staysRunning(Task.class)).isFalse();
  }

  @Test
  void aJobStaysIfKeepAliveIsSet() {
    assertThat(staysRunning(BatchJob.class, "memberlist.keep-alive=true")).isTrue();
  }

  @Test
  void aServiceThatLaunchesItsJobsOnRequestStays() {
    assertThat(staysRunning(BatchJob.class, "spring.batch.job.enabled=false")).isTrue();
  }

  @Test
  void aServiceThatOnlyHasTheLibrariesStays() {
    assertThat(staysRunning(Service.class)).isTrue();
  }

  /** Returns whether the application leaves a thread behind that keeps the JVM from exiting. */
  private static boolean staysRunning(Class<?> application, String... properties) {
    var before = new HashSet<>(Thread.getAllStackTraces().keySet());
    try (var context =
        new SpringApplicationBuilder(application)
            .web(WebApplicationType.NONE)
            .bannerMode(Banner.Mode.OFF)
            .properties("memberlist.standalone=true", "memberlist.leave.propagation-delay=0")
            .properties(properties)
            .run()) {
      assertThat(context.getBean(Memberlist.class).status()).isEqualTo(Memberlist.Status.RUNNING);
      return Thread.getAllStackTraces().keySet().stream()
          .anyMatch(thread -> !thread.isDaemon() && !before.contains(thread));
    }
  }
}
