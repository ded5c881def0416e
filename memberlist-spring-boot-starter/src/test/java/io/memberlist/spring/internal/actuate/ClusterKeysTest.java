package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.test.Ports;
import io.memberlist.spring.test.TestApplication;
import io.memberlist.spring.test.TestApplication.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Changes the key of a cluster over HTTP, with the commands of the security page. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class ClusterKeysTest {

  private static final String PATH = "/actuator/memberlist/cluster-keys";
  private static final String OPT_IN = "memberlist.encryption.rotation.enabled=true";
  private static final String OLD = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String NEW = "MDAwMTAyMDMwNDA1MDYwNw==";
  private static final String BODY = "{\"key\":\"" + NEW + "\"}";

  private final List<TestApplication> started = new ArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void end() {
    started.forEach(TestApplication::close);
  }

  private TestApplication start(String name, String... properties) {
    var all = new ArrayList<>(List.of(properties));
    all.add("memberlist.name=" + name);
    all.add("management.endpoint.memberlist.access=unrestricted");
    if (!started.isEmpty()) {
      all.add("memberlist.join.seeds=" + started.get(0).seed());
    }
    started.add(TestApplication.startLean(all.toArray(String[]::new)));
    await()
        .until(() -> started.stream().allMatch(a -> a.memberlist().numMembers() == started.size()));
    return started.get(started.size() - 1);
  }

  private static String fromPage(String pattern) throws IOException {
    var match =
        Pattern.compile(pattern)
            .matcher(Files.readString(Path.of("../docs/reference/security.md")));
    assertThat(match.find()).as(pattern).isTrue();
    return match.group(1);
  }

  private static void assertRefused(Response response, int status, String error) {
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.text()).contains(error).doesNotContain(OLD, NEW);
  }

  @Test
  void theCommandsOfThePageChangeTheKeyOnceEveryMemberIsAble(CapturedOutput log)
      throws IOException {
    var file = Files.writeString(folder.resolve("keys.json"), "[\"" + OLD + "\"]");
    var a = start("a", OPT_IN, "memberlist.encryption.keyring-file=" + file);
    var b = start("b", OPT_IN, "memberlist.secret-key=" + OLD, "logging.level.io.memberlist=debug");
    var c = start("c", "memberlist.secret-key=" + OLD);

    assertRefused(b.post(PATH, "{\"key\":\"" + NEW + "AAAA\"}"), 400, "\"key\"");
    assertRefused(b.delete(PATH + "/" + NEW), 400, "16 hexadecimal digits");
    assertRefused(b.post(PATH, BODY), 409, "Member 'c' does not take part");
    assertRefused(c.post(PATH, BODY), 409, "Member 'c' does not take part");

    c.memberlist().shutdown();
    await().until(() -> a.memberlist().missing().size() + b.memberlist().missing().size() == 2);
    assertRefused(b.post(PATH, BODY), 409, "Member 'c' is missing");
    assertThat(b.delete("/actuator/memberlist/members/c").status()).isEqualTo(204);
    await().until(() -> a.memberlist().missing().isEmpty());

    var aside = Files.move(file, folder.resolve("aside"));
    assertRefused(b.post(PATH, BODY), 409, "Member 'a' cannot save its keyring");
    Files.move(aside, file);

    var rotated = b.post(PATH, fromPage("-d '(.*)' localhost:8080" + PATH));
    assertThat(rotated.text().replaceAll("\\s", ""))
        .isEqualTo(fromPage("(?s)```json(\\s+\\{\\s+\"members.*?)```").replaceAll("\\s", ""));
    assertThat(file).content().containsSubsequence(NEW, OLD);

    assertThat(b.delete(fromPage("DELETE localhost:8080(" + PATH + "/\\w+)")).text())
        .contains("\"keys\":[\"5e9b234d8ec90509\"]", "\"changed\":true");
    assertThat(file).content().contains(NEW).doesNotContain(OLD);
    assertThat(b.memberlist().keyring().orElseThrow().size()).isEqualTo(1);
    assertThat(log.getAll()).contains("has changed the keys").doesNotContain(OLD, NEW);
  }

  @Test
  void aMemberIsDismissedOnAnInstanceThatNeverKnewIt(CapturedOutput log) {
    var a = start("a", OPT_IN, "memberlist.secret-key=" + OLD);
    var config = Config.local().name("gone").bindAddr("127.0.0.1").bindPort(0);
    var gone = Memberlist.create(config.keyring(Keyring.of(Keyring.parseKey(OLD))).build());
    gone.join(List.of(a.seed()));
    await().until(() -> a.memberlist().numMembers() == 2);
    gone.shutdown();
    await().until(() -> a.memberlist().missing().size() == 1);
    var late = start("late", OPT_IN, "memberlist.secret-key=" + OLD);
    assertThat(late.memberlist().node("gone")).isEmpty();
    assertRefused(late.post(PATH, BODY), 409, "Member 'gone' is missing");

    assertThat(late.delete("/actuator/memberlist/members/typo").status()).isEqualTo(404);
    assertThat(late.delete("/actuator/memberlist/members/gone").status()).isEqualTo(204);

    assertThat(late.delete(PATH + "/0123456789abcdef").text()).contains("nothing was removed");
    assertThat(log.getOut()).contains("No member holds the key").doesNotContain("has finished");
    assertThat(late.post(PATH, BODY).status()).isEqualTo(200);
  }

  @Test
  void anInstanceThatHasNotJoinedKeepsItsKey() {
    var lone =
        start(
            "a",
            OPT_IN,
            "memberlist.secret-key=" + OLD,
            "memberlist.join.seeds=127.0.0.1:" + Ports.free());

    assertRefused(lone.post(PATH, BODY), 409, "has not joined");
  }
}
