package io.memberlist.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.text.SettingText;
import io.memberlist.join.PeersFile;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.join.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Every stored format is read whole. The library itself has written the files: with 45 other
 * members, among them one on IPv6 and names with spaces, slashes and umlauts, and with keys of all
 * lengths that were added at run time. A change of a format adds a file.
 */
class FilesTest {

  private static final Path FILES = Path.of("src/test/resources/released/files");
  private static final Pattern KEY = Pattern.compile("\"([^\"]+)\"");

  @TempDir private Path folder;

  private ApplicationContextRunner application(String property, String file) throws IOException {
    var copy = Files.copy(FILES.resolve(file), folder.resolve(file));
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues("memberlist.auto-startup=false", property + "=" + copy);
  }

  @ParameterizedTest
  @ValueSource(strings = {"peers-1", "peers-2"})
  void everyMemberOfThePeersFileIsAsked(String file) throws IOException {
    var members = Files.readAllLines(FILES.resolve(file));
    assertThat(members).hasSize(45).contains("größe-1/127.46.0.3:17946");

    application("memberlist.rejoin.peers-file", file)
        .run(context ->
            assertThat(context.getBean(Seeds.class).get())
                .containsExactlyInAnyOrderElementsOf(members)
                .allSatisfy(SettingText::checkSeed));
  }

  /** All 45 members have left, so the peers file itself has no entry. */
  @Test
  void everyMemberThatLeftIsTriedInTheBackground() throws IOException {
    var left = Files.copy(FILES.resolve("peers-3.left"), folder.resolve("peers-3.left"));
    var members = Files.readAllLines(left);
    assertThat(members).hasSize(45).contains("größe-1/127.46.0.3:17946");

    application("memberlist.rejoin.peers-file", "peers-3")
        .run(context ->
            assertThat(context.getBean(PeersFile.class).withSeeds(List.of()))
                .allMatch(FormerMember::hasLeft)
                .map(FormerMember::unmarkLeft)
                .containsExactlyInAnyOrderElementsOf(members)
                .allSatisfy(SettingText::checkSeed));
  }

  @ParameterizedTest
  @ValueSource(strings = {"keyring-1.json", "keyring-2.json"})
  void everyKeyOfTheKeyringFileDecryptsAndTheFirstEncrypts(String file) throws IOException {
    var keys =
        KEY.matcher(Files.readString(FILES.resolve(file)))
            .results()
            .map(key -> Base64.getDecoder().decode(key.group(1)))
            .toList();
    assertThat(keys).extracting(key -> key.length).containsExactly(32, 16, 24, 16);

    application("memberlist.encryption.keyring-file", file)
        .run(context ->
            assertThat(context.getBean(Config.class).keyring().keys())
                .containsExactlyElementsOf(keys));
  }
}
