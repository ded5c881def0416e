package io.memberlist.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.StringUtils;

/**
 * A correct configuration causes no warning, and a variable that has no effect does.
 *
 * <p>A row has the base document of {@code application.yml}, the document of the active profile,
 * and the environment variables. A name that starts with a slash is a file of a config tree
 * instead.
 */
@ExtendWith(OutputCaptureExtension.class)
class WaysToSupplySettingsTest {

  private static final String KEY = "q7Zk3VxW9bLm+T2r/Hs8YdNc5JfGa1Ue4PoXi6RwB0E=";
  private static final String OTHER_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";
  private static final String SEED = "orders.invalid:7946";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          memberlist.secret-key: ${MEMBERLIST_KEY} | | MEMBERLIST_KEY=<key>
          memberlist.secretKey: ${MEMBERLIST_KEY:<other>} | | MEMBERLIST_KEY=<key>
          memberlist.secret-key: ${UNSET:${MEMBERLIST_KEY}} | | MEMBERLIST_KEY=<key>
          memberlist.secret-key: ${memberlist.key} | | MEMBERLIST_KEY=<key>
          memberlist.join.seeds: ${MEMBERLIST_SEEDS} | | MEMBERLIST_SEEDS=<seed>
          memberlist.join.seeds: ${MEMBERLIST_SEEDS:localhost:7946} | | MEMBERLIST_SEEDS=<seed>
          memberlist.join.seeds: ${MEMBERLIST_SEEDS:<seed>} | |
          memberlist.join.seeds: ${MEMBERLIST_HOST}:${MEMBERLIST_PORT} | | MEMBERLIST_HOST=orders.invalid MEMBERLIST_PORT=7946
          | | MEMBERLIST_SECRETKEY=${MEMBERLIST_KEY} MEMBERLIST_KEY=<key>
          # In a list or a map
          memberlist.join.seeds: [localhost, "${MEMBERLIST_SEED}"] | | MEMBERLIST_SEED=<seed>
          memberlist.encryption.keys: ["${MEMBERLIST_KEY}", "${MEMBERLIST_OLD_KEY}"] | | MEMBERLIST_KEY=<key> MEMBERLIST_OLD_KEY=<other>
          memberlist.encryption.keys: ["${MEMBERLIST_SECRET_KEY_0}"] | | MEMBERLIST_SECRET_KEY_0=<key>
          memberlist.tags.host: ${MEMBERLIST_HOST} | memberlist.tags.role: web | MEMBERLIST_HOST=<seed>
          # Under a profile
          memberlist.secret-key: <other> | memberlist.secret-key: ${MEMBERLIST_KEY} | MEMBERLIST_KEY=<key>
          memberlist.join.seeds: localhost | memberlist.join.seeds: ["${MEMBERLIST_SEEDS}"] | MEMBERLIST_SEEDS=<seed>
          memberlist.join.seeds: ${UNSET} | memberlist.join.seeds: [<seed>] |
          memberlist.join.seeds: [localhost, "${UNSET}"] | | MEMBERLIST_JOIN_SEEDS=<seed>
          memberlist.cidrs-allowed: ${UNSET:} | memberlist.cidrs-allowed: 10.0.0.0/8 | MEMBERLIST_JOIN_SEEDS=<seed>
          # Through a property of the application
          {shop.key: "${MEMBERLIST_KEY}", memberlist.secret-key: "${shop.key}"} | | MEMBERLIST_KEY=<key>
          memberlist.join.seeds: ${shop.seeds} | shop.seeds: ${MEMBERLIST_SEEDS:localhost} | MEMBERLIST_SEEDS=<seed>
          {memberlist.key: <key>, memberlist.secret-key: "${memberlist.key}"} | |
          # From a config tree
          | | /memberlist.secret-key=<key>
          | | /memberlist/join/seeds=<seed>
          | | /memberlist.encryption.keys.0=<other> /memberlist.encryption.keys.1=<key>
          spring.config.import: optional:configtree:${MEMBERLIST_KEY_DIR}/ | | MEMBERLIST_KEY_DIR=absent /memberlist.secret-key=<key>
          memberlist.secret-key: ${MEMBERLIST_KEY} | | /MEMBERLIST_KEY=<key>
          memberlist.secret-key: ${memberlist.key} | | /memberlist/key=<key>
          """)
  void aSettingThatArrivesCausesNoWarning(
      String base, String profile, String variables, CapturedOutput output) throws IOException {
    var environment = environment(base, profile, variables);

    assertThat(boundValues(environment)).containsAnyOf(KEY, SEED);
    assertThat(warnings(environment, output)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          | |
          shop.key: ${MEMBERLIST_KEY} | |
          memberlist.secret-key: ${MEMBERLIST_KEY} | memberlist.secretKey: <other> |
          memberlist.secret-key: ${MEMBERLIST_KEY} | memberlist.secret-key: "" |
          memberlist.secret-key: ${MEMBERLIST_KEY} | | MEMBERLIST_SECRET_KEY=<other>
          memberlist.secret-key: ${GOSSIP_KEY:${MEMBERLIST_KEY}} | | GOSSIP_KEY=<other>
          memberlist.secret-key: ${MEMBERLIST_KEY_2} | | MEMBERLIST_KEY_2=<other>
          memberlist.encryption.keys: [<other>, "${MEMBERLIST_KEY}"] | memberlist.encryption.keys: [<other>] |
          memberlist.encryption.keys: ["${MEMBERLIST_KEY}"] | memberlist.encryption.keys: <other> |
          memberlist.encryption.keys: ${MEMBERLIST_KEY} | | MEMBERLIST_ENCRYPTION_KEYS_0=<other>
          {shop.key: "${MEMBERLIST_KEY}", memberlist.secret-key: "${shop.key}"} | shop.key: <other> |
          """)
  void aKeyThatDoesNotArriveIsWarnedOf(
      String base, String profile, String variables, CapturedOutput output) throws IOException {
    var environment = environment(base, profile, "MEMBERLIST_KEY=<key> " + fill(variables));

    assertThat(boundValues(environment)).doesNotContain(KEY);
    assertThat(warnings(environment, output))
        .singleElement()
        .asString()
        .contains("Unknown property MEMBERLIST_KEY,", "not encrypted");
  }

  @Test
  void aCircularPlaceholderInAnUnboundValueHidesNoWarningAndShowsNoKey(CapturedOutput output)
      throws IOException {
    var environment =
        environment(
            "{loop: '${loop}', memberlist.secret-key: ['<other>${loop}']}",
            null,
            "MEMBERLIST_KEY=<key>");

    assertThat(warnings(environment, output))
        .anyMatch(line -> line.contains("Unknown property MEMBERLIST_KEY,"));
  }

  @Test
  void aListThatLacksItsFirstEntryIsWarnedOf(CapturedOutput output) throws IOException {
    var environment = environment(null, null, "/memberlist/encryption/keys/1=<key>");

    assertThat(warnings(environment, output)).singleElement().asString().contains("not encrypted");
  }

  private static String fill(String cell) {
    return cell == null
        ? ""
        : cell.replace("<key>", KEY).replace("<other>", OTHER_KEY).replace("<seed>", SEED);
  }

  private Environment environment(String base, String profile, String entries) throws IOException {
    Files.writeString(
        folder.resolve("application.yml"),
        fill(base) + "\n---\nspring.config.activate.on-profile: prod\n" + fill(profile));
    var tree = Files.createDirectory(folder.resolve("tree"));
    var variables = new HashMap<String, Object>();
    variables.put("SPRING_CONFIG_LOCATION", "file:" + folder + "/");
    variables.put("SPRING_CONFIG_IMPORT", "configtree:" + tree + "/");
    for (var entry : StringUtils.tokenizeToStringArray(fill(entries), " ")) {
      var parts = entry.split("=", 2);
      if (entry.startsWith("/")) {
        var file = tree.resolve(parts[0].substring(1));
        Files.createDirectories(file.getParent());
        Files.writeString(file, parts[1] + "\n");
      } else {
        variables.put(parts[0], parts[1]);
      }
    }
    var environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    ConfigurationPropertySources.attach(environment);
    ConfigDataEnvironmentPostProcessor.applyTo(environment, null, null, "prod");
    return environment;
  }

  private static List<String> boundValues(Environment environment) {
    var properties = Binder.get(environment).bindOrCreate("memberlist", MemberlistProperties.class);
    var values = new ArrayList<>(properties.getJoin().getSeeds());
    values.add(properties.getSecretKey());
    values.addAll(properties.getEncryption().getKeys());
    values.addAll(properties.getTags().values());
    return values;
  }

  private static List<String> warnings(Environment environment, CapturedOutput output) {
    PropertyAdvice.log(environment);
    assertThat(output).doesNotContain(KEY, OTHER_KEY);
    return output
        .getAll()
        .lines()
        .filter(line -> line.contains("io.memberlist.spring.lifecycle"))
        .toList();
  }
}
