package io.memberlist.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.internal.node.UnprotectedNodeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeansException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.FileSystemResource;

/** However a key is given, a node for several machines encrypts or does not start. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
class WaysToGiveAKeyTest {

  private static final String KEY = "q7Zk3VxW9bLm+T2r/Hs8YdNc5JfGa1Ue4PoXi6RwB0E=";
  private static final String UNPADDED_KEY = KEY.substring(0, 32);
  private static final String TRUSTED = "memberlist.trusted-network: true\n";

  enum Outcome {
    ENCRYPTS,
    /** The key is invalid. */
    FAILS,
    /** The key does not reach the node. */
    REFUSES
  }

  @ImportAutoConfiguration(MemberlistAutoConfiguration.class)
  static class Application {}

  static class ConfigBean {
    @Bean
    Config config() {
      return Config.lan().name("own").build();
    }
  }

  static class ConfigBeanWithKey {
    @Bean
    Config config() {
      return Config.lan().name("own").secretKey(Keyring.parseKey(KEY)).build();
    }
  }

  static class NodeBean {
    @Bean
    Memberlist node() {
      return Memberlist.of(Config.lan().name("own").build());
    }
  }

  static class SecondNodeWithKey {
    @Bean
    Memberlist second() {
      return Memberlist.of(Config.lan().name("second").secretKey(Keyring.parseKey(KEY)).build());
    }
  }

  static class ConfigBeanOnLoopback {
    @Bean
    Config config() {
      return Config.lan().name("own").bindAddr("127.0.0.1").build();
    }
  }

  static class Customizer {
    @Bean
    MemberlistConfigCustomizer withoutKeys() {
      return builder -> builder.keyring(Keyring.empty());
    }
  }

  static class KeyringBean {
    @Bean
    Keyring keyring() {
      return Keyring.of(Keyring.parseKey(KEY));
    }
  }

  static class Details implements MemberlistConnectionDetails {
    @Override
    public List<String> getSeeds() {
      return List.of();
    }

    @Override
    public List<String> getKeys() {
      return List.of(KEY);
    }
  }

  @TempDir private Path folder;
  private CapturedOutput output;

  @BeforeEach
  void capture(CapturedOutput captured) {
    output = captured;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ENCRYPTS | memberlist.secret-key: <key>
          ENCRYPTS | memberlist.encryption.keys: <key>
          ENCRYPTS | memberlist.encryption.keys: [<key>]
          ENCRYPTS | memberlist.encryption.keyring-file: <file>
          ENCRYPTS | MEMBERLIST_SECRETKEY=<key>
          ENCRYPTS | MEMBERLIST_SECRET_KEY=<key>
          ENCRYPTS | MEMBERLIST_ENCRYPTION_KEYS_0=<key>
          ENCRYPTS | {MEMBERLIST_SECRET_KEY: <key>, memberlist.secret-key: "${MEMBERLIST_SECRET_KEY}"}
          ENCRYPTS | --memberlist.secret-key=<key>
          FAILS    | memberlist.secret-key:
          FAILS    | memberlist.secret-key: x<key>!
          FAILS    | memberlist.secret-key: <key>,<key>
          FAILS    | memberlist.secret-key: ${<key>}
          FAILS    | memberlist.secret-key: ${NO_SUCH_VARIABLE}
          FAILS    | memberlist.secret-key: <file>
          FAILS    | memberlist.encryption.keys: []
          FAILS    | memberlist.encryption.keys: [<key>, <key>]
          FAILS    | MEMBERLIST_SECRETKEY={<key>}
          FAILS    | MEMBERLIST_ENCRYPTION_KEYS_1=<key>
          FAILS    | memberlist.encryption.keys[1]: <key>
          FAILS    | memberlist.encryption.keys: [{key: <key>}]
          FAILS    | memberlist.encryption.keys: [{<key>}]
          FAILS    | memberlist.encryption.keys: [[<key>]]
          REFUSES  | memberlist.encryption.keys: {primary: <key>}
          REFUSES  | memberlist.encryption.keys: {<key>}
          FAILS    | memberlist.encryption.keyring-file: <key>
          FAILS    | memberlist.encryption.keyring-file: <unpadded>
          FAILS    | MEMBERLIST_ENCRYPTION_KEYRINGFILE=["<key>"]
          FAILS    | memberlist.encryption: <key>
          FAILS    | memberlist.encryption: keys:<key>
          FAILS    | MEMBERLIST_ENCRYPTION=<key>
          REFUSES  | memberlist: secret-key:<key>
          REFUSES  | memberlist.tags.secret-key: <key>
          REFUSES  | {MEMBERLIST_SECRET_KEY: <key>}
          REFUSES  | {MEMBERLIST_SECRETKEY: <key>}
          REFUSES  | memberlist.secret-key: [<key>]
          REFUSES  | memberlist.secret-key: {value: <key>}
          REFUSES  | memberlist.secret-key: {{<key>}}
          REFUSES  | memberlist.encryption: [<key>]
          REFUSES  | memberlist.encryption.key: <key>
          REFUSES  | memberlist.encryption.keyring-file: [<key>]
          REFUSES  | spring.memberlist.secret-key: <key>
          REFUSES  | MEMBERLIST_SECRETKEY_0=<key>
          REFUSES  | MEMBERLIST_SECRET_KEY_0=<key>
          REFUSES  | MEMBERLIST_SECRET_KEY_FILE=<file>
          REFUSES  | memberlist.secret-key: {<key>}
          REFUSES  | memberlist.secretKey: {<unpadded>}
          REFUSES  | memberlist.secret: {<key>}
          REFUSES  | memberlist.encryption.key: {<unpadded>}
          REFUSES  | spring.memberlist.secret-key: {<key>}
          REFUSES  | --memberlist.secret-key:<key>
          REFUSES  | MEMBERLIST_SECRETKEY: <key>
          """)
  void inAProperty(Outcome expected, String setting) throws Exception {
    assertThat(start(setting, List.of())).isEqualTo(expected);
  }

  static Stream<Arguments> withBeans() {
    var key = "memberlist.secret-key: <key>";
    var lazy = "\nspring.main.lazy-initialization: true";
    return Stream.of(
        arguments(Outcome.REFUSES, key, List.of(ConfigBean.class)),
        arguments(Outcome.REFUSES, key, List.of(NodeBean.class)),
        arguments(Outcome.REFUSES, key, List.of(Customizer.class)),
        arguments(
            Outcome.REFUSES,
            "memberlist.secret-key: ${NO_SUCH_VARIABLE:}",
            List.of(ConfigBean.class)),
        arguments(Outcome.REFUSES, key + lazy, List.of(ConfigBean.class)),
        arguments(Outcome.REFUSES, key + lazy, List.of(NodeBean.class)),
        arguments(Outcome.REFUSES, "MEMBERLIST_ENCRYPTION_KEYS_0=<key>", List.of(ConfigBean.class)),
        arguments(
            Outcome.REFUSES,
            "memberlist.encryption.keyring-file: <file>",
            List.of(ConfigBean.class)),
        arguments(Outcome.REFUSES, "", List.of(ConfigBean.class, KeyringBean.class)),
        arguments(Outcome.REFUSES, "", List.of(ConfigBean.class, Details.class)),
        arguments(Outcome.FAILS, key, List.of(KeyringBean.class)),
        arguments(Outcome.ENCRYPTS, key, List.of(ConfigBeanWithKey.class)),
        arguments(Outcome.ENCRYPTS, "", List.of(KeyringBean.class)),
        arguments(Outcome.ENCRYPTS, "", List.of(Details.class)));
  }

  @ParameterizedTest
  @MethodSource
  void withBeans(Outcome expected, String setting, List<Class<?>> beans) throws Exception {
    assertThat(start(setting, beans)).isEqualTo(expected);
  }

  static Stream<Arguments> aTrustedNetworkDoesNotExcuseAnUnusedKey() {
    var key = "memberlist.secret-key: <key>";
    return Stream.of(
        arguments(key, List.of(ConfigBean.class), "'memberlist.secret-key': your Config bean"),
        arguments(key, List.of(NodeBean.class), "your Memberlist bean 'node'"),
        arguments(key, List.of(Customizer.class), "your MemberlistConfigCustomizer"),
        arguments("memberlist.encryption.keys: [<key>]", List.of(ConfigBean.class), ".keys'"),
        arguments("memberlist.encryption.keyring-file: <file>", List.of(NodeBean.class), "-file'"),
        arguments("", List.of(ConfigBean.class, KeyringBean.class), "a Keyring bean"),
        arguments("", List.of(ConfigBean.class, Details.class), "ConnectionDetails bean"));
  }

  @ParameterizedTest
  @MethodSource
  void aTrustedNetworkDoesNotExcuseAnUnusedKey(String setting, List<Class<?>> beans, String words)
      throws Exception {
    assertThat(start(TRUSTED + setting, beans)).isEqualTo(Outcome.REFUSES);
    assertThat(output).contains(words, "Remove the unused key");
  }

  static Stream<Arguments> aNodeWithoutAKeyStillStarts() {
    var key = "memberlist.secret-key: <key>\n";
    return Stream.of(
        arguments(TRUSTED, List.of(ConfigBean.class)),
        arguments(TRUSTED + "memberlist.secret-key: ${UNSET:}", List.of(ConfigBean.class)),
        arguments(TRUSTED + key + "memberlist.test.enabled: true", List.of(ConfigBean.class)),
        arguments(TRUSTED + key, List.of(NodeBean.class, SecondNodeWithKey.class)),
        arguments(key, List.of(ConfigBeanOnLoopback.class)));
  }

  @ParameterizedTest
  @MethodSource
  void aNodeWithoutAKeyStillStarts(String setting, List<Class<?>> beans) throws Exception {
    try (var context = application(setting).sources(beans.toArray(Class<?>[]::new)).run()) {
      assertThat(context.isActive()).isTrue();
    }
  }

  private Outcome start(String setting, List<Class<?>> beans) throws Exception {
    var application = application(setting).sources(beans.toArray(Class<?>[]::new));
    Outcome outcome;
    try (var context = application.run()) {
      assertThat(context.getBean(Memberlist.class).keyring().map(Keyring::size)).contains(1);
      outcome = Outcome.ENCRYPTS;
    } catch (UnprotectedNodeException e) {
      outcome = Outcome.REFUSES;
    } catch (BeansException e) {
      assertThat(output).containsSubsequence("APPLICATION FAILED TO START", "'memberlist");
      outcome = Outcome.FAILS;
    }
    awaitPropertyChecks();
    // Spring Boot prints a property's name in lower case, and without the symbols of base64.
    assertThat(output.getAll()).as(setting).doesNotContainIgnoringCase(KEY.substring(0, 12));
    return outcome;
  }

  /** Takes an environment variable, an argument, or lines of YAML. */
  private SpringApplicationBuilder application(String setting) throws IOException {
    var file = Files.writeString(folder.resolve("keys.json"), "[\"" + KEY + "\"]");
    var text =
        setting
            .replace("<key>", KEY)
            .replace("<unpadded>", UNPADDED_KEY)
            .replace("<file>", file.toString());
    var environment = new StandardEnvironment();
    var sources = environment.getPropertySources();
    if (text.startsWith("MEMBERLIST")) {
      var parts = text.split("=", 2);
      sources.addFirst(
          new SystemEnvironmentPropertySource("systemEnvironment", Map.of(parts[0], parts[1])));
    } else if (text.startsWith("--")) {
      sources.addFirst(new SimpleCommandLinePropertySource(text));
    } else {
      var yaml = new FileSystemResource(Files.writeString(folder.resolve("shop.yml"), text));
      new YamlPropertySourceLoader().load("shop", yaml).forEach(sources::addFirst);
    }
    return new SpringApplicationBuilder(Application.class)
        .environment(environment)
        .web(WebApplicationType.NONE)
        .properties("memberlist.auto-startup=false", "memberlist.join.seeds=orders.invalid");
  }

  private static void awaitPropertyChecks() throws InterruptedException {
    for (var thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().matches("memberlist-.*-advice(-\\d+)?")) {
        thread.join();
      }
    }
  }
}
