package io.memberlist.interop;

import static io.memberlist.interop.TwoVersions.awaitLines;
import static io.memberlist.interop.TwoVersions.get;
import static io.memberlist.interop.TwoVersions.lines;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Cluster events between real applications, half way through an upgrade. */
@Tag("extended")
class EventUpgradeTest {

  private static final List<String> NAMES = List.of("old-1", "old-2", "new-1", "new-2");
  private static final String SEND_TO_OLD_MEMBERS =
      "--memberlist.cluster-events.send-to-old-members=";

  /** Discovery and the coordinator each announce the application's name. */
  private static final String[] UNTAGGED = {
    "--memberlist.discovery.enabled=false",
    "--spring.autoconfigure.exclude="
        + "io.memberlist.spring.autoconfigure.cluster.MemberlistCoordinatorAutoConfiguration"
  };

  @RegisterExtension final Cluster cluster = new Cluster();

  private TwoVersions versions;

  @BeforeEach
  void compileTheApplication(@TempDir Path folder) throws IOException {
    versions = new TwoVersions(folder, "EventApplication");
  }

  @AfterEach
  void end() {
    versions.close();
  }

  @Test
  void oldAndNewHearEachOtherOnceUntilTheLastRequestOfAGracefulStop() {
    var all = NAMES.stream().map(versions::start).toList();
    for (var each : all) {
      awaitLines(each, "ready ", 1);
      NAMES.stream()
          .filter(name -> all.get(NAMES.indexOf(name)) != each)
          .forEach(name -> awaitLines(each, "joined " + name, 1));
    }
    var stopping = all.get(2);

    get(all.get(0), "publish?text=old&count=20").join();
    get(stopping, "publish-to-application").join();
    get(stopping, "publish?text=new&count=1000").join();
    all.forEach(each -> awaitLines(each, "heard new", 1000));
    all.forEach(each -> awaitLines(each, "heard old", 20));
    var request = get(stopping, "publish-after-leave?count=100");
    awaitLines(stopping, "waiting for the leave", 1);
    stopping.terminate();
    assertThat(request.join().statusCode()).isEqualTo(200);
    all.forEach(each -> awaitLines(each, "heard draining", 100));

    var fromNew = Stream.concat(notes("new", 1000), notes("draining", 100)).toList();
    for (var old : all.subList(0, 2)) {
      assertThat(lines(old, "heard "))
          .containsExactlyInAnyOrderElementsOf(
              Stream.concat(notes("old", 20), fromNew.stream()).toList());
    }
    for (var current : all.subList(2, 4)) {
      assertThat(lines(current, "heard old"))
          .containsExactlyInAnyOrderElementsOf(notes("old", 20).toList());
      assertThat(lines(current, "heard ").stream().filter(line -> !line.startsWith("heard old")))
          .isEqualTo(Stream.concat(Stream.of("heard target"), fromNew.stream()).toList());
    }
    assertThat(stopping.log()).contains("Member old-1 did not get cluster event 'note'");
  }

  @Test
  void goProgramsThatLookLikeAnOldApplicationGetNothing() {
    var old = versions.start("old", UNTAGGED);
    var current = versions.start("new", UNTAGGED);
    var service = NodeSpec.named("service").meta(Tags.encode(Map.of("boot.app", "search")));
    var programs =
        List.of(
            cluster.start(Kind.GO_0_5_4, NodeSpec.named("plain")),
            cluster.start(Kind.GO_0_7_0, service));
    programs.forEach(each -> each.tryJoin(versions.seed()));
    try (var manager = new Alertmanager(versions.seed())) {
      List.of(old, current).forEach(each -> awaitLines(each, "ready ", 1));
      awaitLines(current, "joined ", 5);
      int before = manager.log().length();

      get(current, "publish-to-application").join();
      publishAndStop(current, "new");
      awaitLines(old, "heard new", 100);

      assertThat(programs).allSatisfy(each -> assertThat(each.messages()).isEmpty());
      assertThat(manager.log().substring(before)).doesNotContainPattern("level=(warn|error)");
      assertThat(current.log().lines().filter(line -> line.contains("did not get cluster event")))
          .singleElement()
          .asString()
          .contains("Member old ");
    }
  }

  @Test
  void thePropertyReachesAnOldListenerThatLooksLikeNoApplication() {
    var old = versions.start("old", UNTAGGED);
    var guessing = versions.start("guessing");
    var told = versions.start("told", SEND_TO_OLD_MEMBERS + true);
    var program = cluster.start(Kind.GO_0_7_0, NodeSpec.named("plain"));
    program.tryJoin(versions.seed());
    List.of(old, guessing, told).forEach(each -> awaitLines(each, "ready ", 1));
    List.of(guessing, told).forEach(each -> awaitLines(each, "joined ", 5));

    publishAndStop(guessing, "guessed");
    publishAndStop(told, "told");
    awaitLines(old, "heard told", 100);

    assertThat(guessing.log()).contains("send-to-old-members=true");
    assertThat(lines(old, "heard "))
        .containsExactlyInAnyOrderElementsOf(notes("told", 100).toList());
    assertThat(program.messages()).isEmpty();
  }

  @Test
  void thePropertySparesAGoProgramThatAnswersLikeAnOldApplication() {
    var guessing = versions.start("guessing");
    var told = versions.start("told", SEND_TO_OLD_MEMBERS + false);
    var tags = Tags.encode(Map.of("boot.app", "search"));
    var program = cluster.start(Kind.GO_0_7_0, NodeSpec.named("alike").meta(tags).compress(false));
    program.tryJoin(versions.seed());
    for (var each : List.of(guessing, told)) {
      awaitLines(each, "ready ", 1);
      awaitLines(each, "joined ", 4);
    }

    publishAndStop(told, "told");
    assertThat(program.messages()).isEmpty();
    publishAndStop(guessing, "guessed");

    Await.until("the events at the Go program", () -> !program.messages().isEmpty());
    assertThat(guessing.log()).contains("send-to-old-members=false");
  }

  /** Publishes 100 events, all of which have been sent when the process has ended. */
  private static void publishAndStop(ExternalProcess process, String text) {
    get(process, "publish?count=100&text=" + text).join();
    process.terminate();
    Await.until("the end of the publisher", () -> !process.isAlive());
  }

  private static Stream<String> notes(String text, int count) {
    return IntStream.range(0, count).mapToObj(i -> "heard " + text + " " + i);
  }
}
