package io.memberlist.research.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** What the benchmarks beside other libraries have in common. */
public final class Benchmarks {

  public static final int FIRST_PORT = Integer.getInteger("peers.port", 20_000);
  static final boolean WRITE_DOCS = "write".equals(System.getProperty("docs"));

  private Benchmarks() {}

  static void buildGoProgram() throws IOException, InterruptedException {
    var build =
        new ProcessBuilder(
                "go",
                "build",
                "-buildvcs=false",
                "-modfile=go-v0.7.0.mod",
                "-o",
                Library.GO_PROGRAM.toString())
            .directory(new File("../interop/src/test/go/peer"))
            .redirectErrorStream(true)
            .start();
    var output = build.inputReader().lines().toList();
    assertThat(build.waitFor()).as("go build: %s", output).isZero();
  }

  static void atOnce(List<Callable<Void>> runs) throws Exception {
    var threads = Executors.newCachedThreadPool();
    var ended = threads.invokeAll(runs);
    threads.shutdown();
    for (var run : ended) {
      run.get();
    }
  }

  /**
   * Prints a table, and with {@code -Ddocs=write} puts it between its marks, on whichever page has
   * them.
   */
  public static void report(String mark, String table) throws IOException {
    System.out.println(table);
    if (WRITE_DOCS) {
      var marked = "(?s)(?<=<!-- %s -->\n).*(?=<!-- /%s -->)".formatted(mark, mark);
      for (var name : new String[] {"reference/figures.md", "dev/measuring.md"}) {
        var page = Path.of("../../docs", name);
        Files.writeString(page, Files.readString(page).replaceFirst(marked, "\n" + table + "\n"));
      }
    }
  }
}
