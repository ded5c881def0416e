package io.memberlist.internal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("sockets")
class WholeFileTest {

  @TempDir private Path folder;

  @Test
  void nothingIsLeftBesideTheFile() throws IOException {
    var file = folder.resolve("keys");

    WholeFile.write(file, "one");
    WholeFile.write(file, "two");

    assertThat(file).hasContent("two");
    assertThat(folder.toFile().list()).containsExactly("keys");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
  void aNewFileIsForItsOwnerAndAnOldOneKeepsItsRights() throws IOException {
    var file = folder.resolve("keys");
    WholeFile.write(file, "one");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    var rights = PosixFilePermissions.fromString("r--r-----");
    Files.setPosixFilePermissions(file, rights);
    WholeFile.write(file, "two");

    assertThat(file).hasContent("two");
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(rights);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setfacl")
  void anAclIsKeptSoTheOwningGroupGainsNoAccess() throws Exception {
    var file = folder.resolve("keys");
    WholeFile.write(file, "a longer text");
    assumeTrue(
        shell("setfacl -m u:12345:r keys && echo done").equals("done\n"),
        "needs setfacl, and a file system with ACLs");
    var inode = Files.getAttribute(file, "unix:ino");
    var before = shell("getfacl keys");

    WholeFile.write(file, "two");

    assertThat(shell("getfacl keys")).isEqualTo(before).contains("user:12345:r--", "group::---");
    assertThat(file).hasContent("two");
    assertThat(Files.getAttribute(file, "unix:ino")).as("replaced atomically").isNotEqualTo(inode);
  }

  private String shell(String command) throws IOException {
    var process = new ProcessBuilder("sh", "-c", command).directory(folder.toFile()).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void anInterruptedThreadCanWriteAndStaysInterrupted() throws IOException {
    var file = folder.resolve("keys");
    Thread.currentThread().interrupt();

    WholeFile.write(file, "one");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(file).hasContent("one");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only administrators may create links there")
  void aLinkStaysOneAndItsFileIsWritten() throws IOException {
    var file = Files.writeString(folder.resolve("real"), "one");
    var link = Files.createSymbolicLink(folder.resolve("link"), file);

    WholeFile.write(link, "two");

    assertThat(link).isSymbolicLink();
    assertThat(file).hasContent("two");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only administrators may create links there")
  void aLinkToAMissingFileCreatesItWithoutPadding() throws IOException {
    var file = folder.resolve("real");
    var link = Files.createSymbolicLink(folder.resolve("link"), file);

    WholeFile.write(link, "one");

    assertThat(link).isSymbolicLink();
    assertThat(Files.readString(file)).isEqualTo("one");
  }

  /** As if it were mounted by itself: not even root can put another file into this folder. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "writes to /proc")
  void aFileThatCannotBeReplacedIsWrittenWhereItIs() throws IOException {
    var file = Path.of("/proc/self/comm");
    var before = Files.readString(file);
    try {
      WholeFile.write(file, "in-place");

      assertThat(Files.readString(file)).isEqualToIgnoringNewLines("in-place");
    } finally {
      Files.writeString(file, before);
    }
  }

  @Test
  void whatCannotBeWrittenIsSaid() {
    assertThatThrownBy(() -> WholeFile.write(folder.resolve("no/keys"), "one"))
        .isInstanceOf(IOException.class);
  }
}
