package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import org.springframework.util.FileSystemUtils;

/** The shop's tables, in a private server from Debian's package {@code postgresql}. */
final class Database implements AutoCloseable {

  private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

  private final Path programs = findPrograms();
  private final Path folder = Files.createTempDirectory("postgres");
  private final int port;
  private final JdbcClient client;

  Database() throws Exception {
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    if (ROOT) {
      var users = folder.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(folder, users.lookupPrincipalByName("postgres"));
    }
    run("initdb", "--no-sync", "--no-locale", "-A", "trust", "-U", "shop");
    run("pg_ctl", "start", "-w", "-l", "log", "-o", "-F -h 127.0.0.1 -p " + port + " -k " + folder);
    var connection = connect();
    ScriptUtils.executeSqlScript(connection, new ClassPathResource("shop.sql"));
    client = JdbcClient.create(new SingleConnectionDataSource(connection, true));
  }

  /** Skips the test if the package is missing, unless external programs are required. */
  private static Path findPrograms() {
    var versions = new File("/usr/lib/postgresql").listFiles();
    var programs =
        Stream.of(Objects.requireNonNullElse(versions, new File[0]))
            .map(version -> version.toPath().resolve("bin"))
            .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
            .findAny();
    assumeTrue(programs.isPresent() || "required".equals(System.getProperty("externals")));
    return programs.orElseThrow(() -> new AssertionError("Install the package postgresql"));
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop";
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url());
  }

  synchronized <T> List<T> list(Class<T> type, String query, Object... parameters) {
    return client.sql(query).params(parameters).query(type).list();
  }

  long number(String query, Object... parameters) {
    return list(Long.class, query, parameters).get(0);
  }

  /** PostgreSQL refuses to run as root. */
  private void run(String program, String... arguments) throws IOException {
    var command =
        new ArrayList<String>(ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of());
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("PGDATA", folder.resolve("data").toString());
    var process = builder.start();
    var output = process.inputReader().lines().toList();
    assertThat(process.onExit().join().exitValue()).as("%s: %s", command, output).isZero();
  }

  @Override
  public void close() throws IOException {
    run("pg_ctl", "stop", "-w", "-m", "immediate");
    FileSystemUtils.deleteRecursively(folder);
  }
}
