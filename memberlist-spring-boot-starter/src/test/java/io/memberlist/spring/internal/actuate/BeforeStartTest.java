package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Eureka's client asks for the health before the node starts. */
@Tag("sockets")
class BeforeStartTest {

  static final class Asker implements SmartInitializingSingleton {
    final List<String> answers = new ArrayList<>();
    private final ConfigurableListableBeanFactory beans;

    Asker(ConfigurableListableBeanFactory beans) {
      this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
      ask();
    }

    void ask() {
      NodeHealth.ofAll(beans).byNode().values().forEach(check -> answers.add(check.get().status()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "eureka.client.healthcheck.enabled=true, UNKNOWN",
    "eureka.client.healthcheck.enabled=false, OUT_OF_SERVICE",
    "memberlist.join.fail-fast=true, OUT_OF_SERVICE",
    "memberlist.health.min-members=2, OUT_OF_SERVICE",
    "memberlist.health.settle-time=1s, OUT_OF_SERVICE",
    "memberlist.auto-startup=false, OUT_OF_SERVICE"
  })
  void onlyAStartingNodeThatWaitsForNobodyIsUnknownToEureka(String setting, String beforeStart) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues(
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "eureka.client.healthcheck.enabled=true",
            setting)
        .withBean(Asker.class)
        .run(context -> {
          var asker = context.getBean(Asker.class);
          context.getBean(Memberlist.class).shutdown();
          asker.ask();

          assertThat(asker.answers).containsExactly(beforeStart, "OUT_OF_SERVICE");
        });
  }
}
