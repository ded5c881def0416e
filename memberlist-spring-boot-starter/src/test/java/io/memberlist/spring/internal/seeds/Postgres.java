package io.memberlist.spring.internal.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.util.FileSystemUtils;

/** A private server from Debian's package {@code postgresql}, on the loopback interface. */
final class Postgres implements AutoCloseable {

  private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

  private final Path programs;
  private final Path folder = Files.createTempDirectory("postgres");
  private final int port;

  private Postgres(Path programs) throws IOException {
    this.programs = programs;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
  }

  /** Skips the test if the package is missing, unless external programs are required. */
  static Postgres create() throws Exception {
    var versions = new File("/usr/lib/postgresql").listFiles();
    var programs =
        Stream.of(Objects.requireNonNullElse(versions, new File[0]))
            .map(version -> version.toPath().resolve("bin"))
            .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
            .findAny();
    assumeTrue(programs.isPresent() || "required".equals(System.getProperty("externals")));
    assertThat(programs).as("the programs of the package postgresql").isPresent();
    var server = new Postgres(programs.get());
    if (ROOT) {
      var users = server.folder.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(server.folder, users.lookupPrincipalByName("postgres"));
    }
    server.run("initdb", "--no-sync", "--no-locale", "-A", "trust", "-U", "test");
    server.start();
    return server;
  }

  void start() throws Exception {
    var options = "-F -h 127.0.0.1 -p " + port + " -k " + folder;
    run("pg_ctl", "start", "-w", "-l", folder.resolve("log").toString(), "-o", options);
  }

  void stop() throws Exception {
    run("pg_ctl", "stop", "-w", "-m", "fast");
  }

  DataSource dataSource() {
    var dataSource = new PGSimpleDataSource();
    dataSource.setURL("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test");
    return dataSource;
  }

  /** PostgreSQL refuses to run as root. */
  private void run(String program, String... arguments) throws Exception {
    var command =
        new ArrayList<String>(ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of());
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("PGDATA", folder.resolve("data").toString());
    var process = builder.start();
    var output = process.inputReader().lines().toList();
    assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
  }

  @Override
  public void close() throws Exception {
    if (Files.exists(folder.resolve("data/postmaster.pid"))) {
      stop();
    }
    FileSystemUtils.deleteRecursively(folder);
  }
}
