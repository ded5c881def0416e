package io.memberlist.interop;

import static io.memberlist.interop.TwoVersions.awaitLines;
import static io.memberlist.interop.TwoVersions.lines;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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
  private static final HttpClient HTTP = HttpClient.newHttpClient();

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
    var untagged = "--memberlist.discovery.enabled=false";
    var old = versions.start("old", untagged);
    var current = versions.start("new", untagged);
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
      get(current, "publish?text=new&count=100").join();
      awaitLines(old, "heard new", 100);
      current.terminate(); // A stopping instance first sends what is waiting.
      Await.until("the end of the publisher", () -> !current.isAlive());

      assertThat(programs).allSatisfy(each -> assertThat(each.messages()).isEmpty());
      assertThat(manager.log().substring(before)).doesNotContainPattern("level=(warn|error)");
      assertThat(current.log().lines().filter(line -> line.contains("did not get cluster event")))
          .singleElement()
          .asString()
          .contains("Member old ");
    }
  }

  private static Stream<String> notes(String text, int count) {
    return IntStream.range(0, count).mapToObj(i -> "heard " + text + " " + i);
  }

  private static CompletableFuture<HttpResponse<Void>> get(ExternalProcess process, String path) {
    var port = lines(process, "ready ").get(0).substring("ready ".length());
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path));
    return HTTP.sendAsync(request.timeout(Applications.LIMIT).build(), BodyHandlers.discarding());
  }
}
