package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** The application has a bean named {@code memberlistConfig} that is not the node's. */
@Tag("sockets")
class TakenConfigNameTest {

  private final ApplicationContextRunner runner =
      Nodes.runner().withPropertyValues("memberlist.name=a");

  static class Taken {
    @Bean
    String memberlistConfig() {
      return "own";
    }
  }

  static class NoDefault extends Taken {
    @Bean(defaultCandidate = false)
    Config wan() {
      return Nodes.config("wan").build();
    }
  }

  static class NoCandidate extends Taken {
    @Bean(autowireCandidate = false)
    Config wan() {
      return Nodes.config("wan").build();
    }
  }

  static class NoDefaultOfThatName {
    @Bean(defaultCandidate = false)
    Config memberlistConfig() {
      return Nodes.config("wan").build();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {NoDefault.class, NoCandidate.class, NoDefaultOfThatName.class})
  void aConfigThatSpringWouldNotInjectLeavesTheStartersInPlace(Class<?> beans) {
    runner
        .withUserConfiguration(beans)
        .run(context ->
            assertThat(context.getBean(Memberlist.class).config().name()).isEqualTo("a"));
  }
}
