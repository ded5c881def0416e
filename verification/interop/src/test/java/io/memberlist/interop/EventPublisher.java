package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** Runs {@code EventApplication} from the test resources, with the libraries of the sample. */
final class EventPublisher {

  private static final Path SOURCE = Path.of("src", "test", "resources", "EventApplication.java");

  private EventPublisher() {}

  /** Compiles the application into the folder, and starts it with a heap of 128 MB. */
  static ExternalProcess start(Path folder, String seed) throws IOException {
    var classPath = String.join(File.pathSeparator, copyLibraries(folder));
    String[] arguments = {
      "-proc:none", "-cp", classPath, "-d", folder.toString(), SOURCE.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ExternalProcess.SHORT_LIVED_JVM);
    command.addAll(
        List.of(
            "-Xmx128m",
            "-cp",
            classPath + File.pathSeparator + folder,
            "example.EventApplication",
            "--spring.application.name=orders",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--memberlist.name=publisher",
            "--memberlist.bind-addr=127.0.0.1",
            "--memberlist.bind-port=0",
            "--memberlist.cluster-events.publish-locally=false",
            "--memberlist.join.seeds=" + seed));
    return new ExternalProcess("publisher", command);
  }

  private static List<String> copyLibraries(Path folder) throws IOException {
    var copies = new ArrayList<String>();
    try (var sample = FileSystems.newFileSystem(SampleProcess.requireJar());
        var jars = Files.list(sample.getPath("BOOT-INF/lib"))) {
      for (var jar : jars.toList()) {
        copies.add(Files.copy(jar, folder.resolve(jar.getFileName().toString())).toString());
      }
    }
    return copies;
  }
}
