package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.NoSeedReachableException;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A real application with a heap of 128 MB publishes to ten members that are frozen. */
@Tag("extended")
@Isolated("a flood takes all processor time there is")
class SilentMembersTest {

  private static final int MEMBERS = 10;
  private static final int BURST = 100_000;

  @Test
  void theDefaultBacklogHoldsABurstAndBoundsAFlood(@TempDir Path folder) throws IOException {
    var seed = Applications.seed();
    var address = seed.localNode().addressText();
    try (seed;
        var members = startMembers(address);
        var publisher = EventPublisher.start(folder, address)) {
      awaitLines(publisher, "ready ", 1);
      awaitLines(publisher, "joined silent-", MEMBERS);

      publishWhileFrozen(members, publisher, "small", BURST);
      awaitLines(members, "got the burst", MEMBERS);
      assertThat(lines(members, "missed DROPPED")).isEmpty();

      publishWhileFrozen(members, publisher, "x".repeat(1000), 3 * BURST);
      awaitLines(members, "missed DROPPED", MEMBERS);
      assertThat(publisher.log()).doesNotContain("OutOfMemoryError");
    }
  }

  private static void publishWhileFrozen(
      ExternalProcess members, ExternalProcess publisher, String text, int count) {
    var port = lines(publisher, "ready ").get(0).substring("ready ".length());
    var uri = URI.create("http://127.0.0.1:" + port + "/publish?text=" + text + "&count=" + count);
    var request = HttpRequest.newBuilder(uri).timeout(Applications.LIMIT).build();
    ExternalProcess.signal(members.pid(), "STOP");
    try {
      var response =
          HttpClient.newHttpClient().sendAsync(request, BodyHandlers.discarding()).join();
      assertThat(response.statusCode()).isEqualTo(200);
    } finally {
      ExternalProcess.signal(members.pid(), "CONT");
    }
  }

  private static List<String> lines(ExternalProcess process, String start) {
    return process.log().lines().filter(line -> line.startsWith(start)).toList();
  }

  private static void awaitLines(ExternalProcess process, String start, int count) {
    Await.until(
        () -> count + " lines '" + start + "' in " + process.logFile(),
        Applications.LIMIT,
        () -> lines(process, start).size() >= count);
  }

  private static ExternalProcess startMembers(String seed) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ExternalProcess.SHORT_LIVED_JVM);
    command.addAll(List.of("-cp", Programs.ourClassPath(), Members.class.getName(), seed));
    return new ExternalProcess("silent", command);
  }

  /** Runs the ten members, which count cluster events without reading them. */
  static final class Members {

    private Members() {}

    public static void main(String[] arguments) throws InterruptedException {
      for (int i = 0; i < MEMBERS; i++) {
        var config = Config.lan().withImprovements().name("silent-" + i);
        var node = Memberlist.of(config.bindAddr("127.0.0.1").bindPort(0).build());
        node.channel("memberlist.events", new Counter());
        node.start();
        while (node.numMembers() == 1) {
          try {
            node.join(List.of(arguments));
          } catch (NoSeedReachableException e) {
            // The seed waits only a second for a request, which a JVM that starts can miss.
            System.out.println(e.getMessage());
          }
        }
      }
      new CountDownLatch(1).await();
    }
  }

  private static final class Counter implements ChannelHandler {

    private int count;

    @Override
    public void received(String sender, byte[] message) {
      if (++count == BURST) {
        System.out.println("got the burst");
      }
    }

    @Override
    public void missed(Gap gap) {
      System.out.println("missed " + gap.cause());
    }
  }
}
