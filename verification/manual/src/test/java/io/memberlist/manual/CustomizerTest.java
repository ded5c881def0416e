package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Runs the example of a customizer, under the bean name that a component scan gives its class. */
class CustomizerTest {

  @Test
  void itChangesItsSettingAndThePropertiesStillApply(@TempDir Path folder) throws Exception {
    try (var recipe = Recipe.compile("MemberlistConfig", folder);
        var seed = Application.start("memberlist.name=seed", "memberlist.label=shop")) {
      new ApplicationContextRunner()
          .withClassLoader(recipe.loader())
          .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
          .withBean("memberlistConfig", recipe.type("MemberlistConfig"))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.label=shop",
              "memberlist.join.seeds=" + seed.seed(),
              "memberlist.leave.propagation-delay=0")
          .run(context -> {
            var node = context.getBean(Memberlist.class);

            assertThat(node.config().suspicionMult()).isEqualTo(6);
            await().atMost(Duration.ofSeconds(30)).until(() -> node.numMembers() == 2);
          });
    }
  }
}
