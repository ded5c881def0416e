package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.spring.test.AutoConfigureMemberlist;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** In an in-memory cluster, a message about an encryption key names the user's property. */
@ExtendWith(OutputCaptureExtension.class)
class KeyMessagesTest {

  @AutoConfigureMemberlist
  static class InMemory {}

  private static ConfigurableApplicationContext start(String property, String key) {
    return new SpringApplicationBuilder(TestedApplication.class, InMemory.class)
        .run(
            "--" + property + "=" + key,
            "--memberlist.auto-startup=false",
            "--logging.level.io.memberlist.spring.lifecycle=info");
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberlist.secret-key", "memberlist.encryption.keys[0]"})
  void aKeyWhoseVariableIsNotSet(String property, CapturedOutput output) {
    start(property, "${UNSET_GOSSIP_KEY}").close();

    assertThat(output).contains(property + " has no value");
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberlist.secret-key", "memberlist.encryption.keys[0]"})
  void aKeyThatIsNotValid(String property) {
    assertThatThrownBy(() -> start(property, "c2hvcnQ="))
        .rootCause()
        .hasMessageContaining("'" + property + "'");
  }
}
