package io.memberlist.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.node.Nodes;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.FileSystemResource;

@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class KeyringFileTest {

  private static final byte[] ONE = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] TWO = "fedcba9876543210".getBytes(StandardCharsets.US_ASCII);
  private static final String BOTH =
      "[\n  \"MDEyMzQ1Njc4OWFiY2RlZg==\",\n  \"ZmVkY2JhOTg3NjU0MzIxMA==\"\n]\n";

  @TempDir private Path folder;
  private Path file;
  private ApplicationContextRunner runner;

  @BeforeEach
  void prepare() {
    file = folder.resolve("keyring.json");
    runner =
        Nodes.runner()
            .withPropertyValues(
                "memberlist.auto-startup=false", "memberlist.encryption.keyring-file=file:" + file);
  }

  @Test
  void theKeysOfTheFileAreTheRingTheFirstIsPrimary() throws IOException {
    Files.writeString(file, BOTH);

    runner.run(context ->
        assertThat(context.getBean(Config.class).keyring().keys()).containsExactly(ONE, TWO));
  }

  @Test
  void aPathWithoutASchemeIsAFile() throws IOException {
    Files.writeString(file, BOTH);
    var missing = folder.resolve("none.json");

    runner
        .withPropertyValues("memberlist.encryption.keyring-file=" + file)
        .run(context -> assertThat(context.getBean(Config.class).keyring().size()).isEqualTo(2));
    runner
        .withPropertyValues("memberlist.encryption.keyring-file=" + missing)
        .run(context ->
            assertThat(context.getStartupFailure())
                .rootCause()
                .hasMessageEndingWith(
                    "file [%s] cannot be read: it does not exist.".formatted(missing)));
  }

  /** As editors and shells of Windows save it. */
  @Test
  void aByteOrderMarkIsNoPartOfTheKeys() throws IOException {
    for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.writeString(file, "\ufeff" + BOTH.replace("\n", "\r\n"), charset);

      runner.run(context ->
          assertThat(context.getBean(Config.class).keyring().keys()).containsExactly(ONE, TWO));
    }
  }

  @Test
  void aFileThatCannotBeWrittenIsSaidWhenTheKeysChange(CapturedOutput output) {
    var resource = new ByteArrayResource(BOTH.getBytes(StandardCharsets.UTF_8), "a secret");

    var ring = Keyring.of(ONE);
    new KeyringFile(resource).follow(ring);

    ring.add(TWO);

    assertThat(ring.keys()).containsExactly(ONE, TWO);
    assertThat(output).contains("The keyring has changed, but").contains("a secret");
  }

  @Test
  void theFileIsWrittenWhenTheKeysHaveChanged() throws IOException {
    Files.writeString(file, "[\"ZmVkY2JhOTg3NjU0MzIxMA==\"]");

    runner.run(context -> {
      var ring = context.getBean(Config.class).keyring();
      ring.add(ONE);
      ring.use(ONE);
    });

    assertThat(file).content().isEqualTo(BOTH);
    assertThat(folder).isDirectoryNotContaining(path -> !path.equals(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-------", "rw-r-----", "rw-rw-r--"})
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setfacl")
  void theDefaultAclOfTheFolderGivesNobodyAccessToTheKeys(String rights) throws IOException {
    Files.writeString(file, "[\"MDEyMzQ1Njc4OWFiY2RlZg==\"]");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(rights));
    assumeTrue(
        shell("setfacl -d -m u:12345:rw . && echo done").equals("done\n"),
        "needs setfacl, and a file system with ACLs");
    var ring = Keyring.of(ONE);
    new KeyringFile(new FileSystemResource(file)).follow(ring);

    ring.add(TWO);
    assertThat(file).content().isEqualTo(BOTH);
    ring.remove(TWO);

    assertThat(file).content().isEqualTo("[\n  \"MDEyMzQ1Njc4OWFiY2RlZg==\"\n]\n");
    assertThat(shell("getfacl -e keyring.json").lines())
        .contains("user::rw-")
        .noneMatch(line -> line.startsWith("user:12345") && !line.endsWith("#effective:---"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo(rights);
  }

  private String shell(String command) throws IOException {
    var process = new ProcessBuilder("sh", "-c", command).directory(folder.toFile()).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"the starter's node", "an own node", "a key from a customizer"})
  void aKeyThatCodeHasRemovedStaysRemoved(String setup) throws IOException {
    Files.writeString(file, BOTH);
    var first =
        switch (setup) {
          case "an own node" -> runner.withUserConfiguration(OwnNode.class);
          case "a key from a customizer" ->
              runner.withBean(
                  MemberlistConfigCustomizer.class, () -> config -> config.secretKey(TWO));
          default -> runner;
        };

    first.run(context -> {
      var ring = context.getBean(Memberlist.class).keyring().orElseThrow();
      ring.use(TWO);
      ring.remove(ONE);
    });

    runner.run(
        context -> assertThat(context.getBean(Config.class).keyring().keys()).containsExactly(TWO));
  }

  static class OwnNode {
    @Bean
    Memberlist node(Config config) {
      return Memberlist.of(config);
    }
  }

  @Test
  void withoutAFileThereIsNothingToWrite() {
    Nodes.runner()
        .withPropertyValues("memberlist.auto-startup=false")
        .run(context -> assertThat(context).doesNotHaveBean(KeyringFile.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "[1]", "{\"a\":1}", "MDEyMzQ1Njc4OWFiY2RlZg=="})
  void aFileWithoutAnArrayOfKeysIsNone(String text) throws IOException {
    Files.writeString(file, text);

    runner.run(context ->
        assertThat(context.getStartupFailure())
            .rootCause()
            .isInstanceOf(InvalidMemberlistKeyException.class)
            .hasMessage(
                "The encryption key in 'memberlist.encryption.keyring-file' is not valid: URL [file:%s] is not a JSON array of keys in base64."
                    .formatted(file.toString().replace(File.separatorChar, '/'))));
  }

  @Test
  void aKeyOfTheFileIsNamedByItsPlace() throws IOException {
    Files.writeString(file, "[\"MDEyMzQ1Njc4OWFiY2RlZg==\", \"c2hvcnQ=\"]");

    runner.run(context ->
        assertThat(context.getStartupFailure())
            .rootCause()
            .hasMessageContaining("'memberlist.encryption.keyring-file[1]'")
            .hasMessageContaining("it decodes to 5 bytes"));
  }

  @Test
  void aFileThatIsNotThereIsSaid() {
    runner.run(context ->
        assertThat(context.getStartupFailure())
            .rootCause()
            .isInstanceOf(InvalidMemberlistKeyException.class)
            .hasMessageEndingWith("keyring.json] cannot be read: it does not exist."));
  }

  @Test
  void theFileExcludesOtherKeys() throws IOException {
    Files.writeString(file, BOTH);

    runner
        .withPropertyValues("memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==")
        .run(context ->
            assertThat(context.getStartupFailure())
                .rootCause()
                .isInstanceOf(InvalidMemberlistPropertyException.class)
                .hasMessageContaining(
                    "keyring-file = (hidden): cannot be combined with memberlist.secret-key"
                        + " or memberlist.encryption.keys"));
  }
}
