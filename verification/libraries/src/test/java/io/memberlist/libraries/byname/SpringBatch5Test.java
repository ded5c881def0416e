package io.memberlist.libraries.byname;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.memberlist.Memberlist;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.batch.core.Job;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;

/** Spring Boot 3.5 brings Spring Batch 5, which has its {@code Job} in another package than 6. */
@Tag("boot")
@Tag("sockets")
class SpringBatch5Test {

  static class Batch {
    @Bean
    Job job() {
      return mock(Job.class);
    }

    @Bean
    ApplicationRunner launcher() {
      return arguments -> {};
    }
  }

  @Test
  void aJobLetsTheJvmExit() {
    var earlier = Thread.getAllStackTraces().keySet();

    try (var context = Instances.named("job").sources(Batch.class).run()) {
      assertThat(context.getBean(Memberlist.class).status()).isEqualTo(Memberlist.Status.RUNNING);
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(thread -> !earlier.contains(thread))
          .allMatch(Thread::isDaemon);
    }
  }
}
