package io.memberlist.internal.driver;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;

/**
 * A process with a member that uses up what it has whenever it is told to, catches the error and
 * goes on, as applications do. Each answer is a line.
 */
final class Needy {

  private static final long SHORTAGE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private Needy() {}

  public static void main(String[] unused) throws Exception {
    var node =
        Memberlist.create(
            Nodes.config("needy")
                .probeInterval(Duration.ofMillis(500))
                .probeTimeout(Duration.ofMillis(250))
                .suspicionMaxTimeoutMult(1)
                .build());
    say(Nodes.address(node));
    var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (var command = commands.readLine(); command != null; command = commands.readLine()) {
      switch (command) {
        case "memory" -> repeatedly(Needy::useUpMemory);
        case "files" -> repeatedly(Needy::useUpFiles);
        default -> say(node.status() + " " + node.members().stream().map(Node::name).toList());
      }
    }
  }

  private static void say(String answer) {
    System.out.println("> " + answer);
  }

  private static void repeatedly(Runnable shortage) throws InterruptedException {
    long end = System.nanoTime() + SHORTAGE_NANOS;
    while (System.nanoTime() - end < 0) {
      var requests = new ArrayList<Thread>();
      // The main thread must allocate nothing once the shortage has begun, or it ends the process.
      var started = new Phaser(1);
      for (int i = 0; i < 4; i++) {
        var request =
            new Thread(() -> {
              started.awaitAdvance(0);
              shortage.run();
            });
        requests.add(request);
        request.start();
      }
      var all = requests.iterator();
      started.arrive();
      while (all.hasNext()) {
        all.next().join();
      }
    }
    say("done");
  }

  private static void useUpMemory() {
    var rows = new ArrayList<byte[]>();
    try {
      while (true) {
        rows.add(new byte[1000]);
      }
    } catch (OutOfMemoryError e) {
      rows.clear();
    }
  }

  private static void useUpFiles() {
    List<FileInputStream> files = new ArrayList<>();
    try {
      while (true) {
        files.add(new FileInputStream("/dev/null"));
      }
    } catch (IOException e) { // too many open files
      files.forEach(Needy::close);
    }
  }

  private static void close(FileInputStream file) {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
