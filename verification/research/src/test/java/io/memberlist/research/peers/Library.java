package io.memberlist.research.peers;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What is compared. */
enum Library {
  OURS("this library", 128),
  GO("memberlist in Go", 128),
  /** Connects every member with every other, which takes thousands of threads beyond this size. */
  JGROUPS("JGroups", 32);

  static final Path GO_PROGRAM = Path.of("target", "peer").toAbsolutePath();

  final String title;
  final int largest;

  Library(String title, int largest) {
    this.title = title;
    this.largest = largest;
  }

  /** Returns the command that starts a {@link Host}. */
  List<String> command(int firstPort, String... jvmOptions) {
    var port = String.valueOf(firstPort);
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var classPath = System.getProperty("java.class.path");
    if (this == GO) {
      return List.of(GO_PROGRAM.toString(), "host", port);
    }
    var command = new ArrayList<>(List.of(java, "-cp", classPath));
    command.addAll(List.of(jvmOptions));
    command.addAll(List.of(Host.class.getName(), name(), port));
    return command;
  }
}
