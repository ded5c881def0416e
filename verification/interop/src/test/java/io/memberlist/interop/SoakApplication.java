package io.memberlist.interop;

import static java.util.stream.Collectors.joining;

import io.memberlist.interop.ClusterNode.KeyOperation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The sample application, which prints who comes and goes. */
final class SoakApplication extends SoakMember {

  private static final String ENDPOINT = "http://localhost:8080/actuator/";
  private static final int FINGERPRINT_BYTES = 8;

  private final List<String> machine;
  private final ExternalProcess process;
  private final InputStream output;
  private String rest = "";

  SoakApplication(
      String name, String address, List<String> machine, List<String> keys, List<String> seeds)
      throws IOException {
    super(name, address);
    this.machine = machine;
    Externals.CURL.require();
    var command = new ArrayList<>(machine);
    command.add(java("java"));
    command.addAll(ExternalProcess.SHORT_LIVED_JVM);
    command.addAll(
        List.of(
            "-Xmx128m",
            "-jar",
            SampleProcess.requireJar().toString(),
            "--memberlist.name=" + name,
            "--memberlist.bind-addr=" + address,
            "--memberlist.join.seeds=" + String.join(",", seeds),
            "--memberlist.encryption.keys="
                + keys.stream().map(SoakApplication::base64).collect(joining(",")),
            "--management.endpoint.memberlist.access=unrestricted"));
    process = new ExternalProcess(name, command, Map.of());
    output = Files.newInputStream(process.logFile());
  }

  private static String java(String program) {
    return Path.of(System.getProperty("java.home"), "bin", program).toString();
  }

  private static String base64(String key) {
    return Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  protected List<Change> news() {
    var changes = new ArrayList<Change>();
    try {
      rest += new String(output.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int end = rest.lastIndexOf('\n') + 1;
    for (var line : rest.substring(0, end).split("\n")) {
      var words = line.split(" ");
      switch (words[0]) {
        case "joined" -> changes.add(new Change(true, words[1], ""));
        case "left", "failed" -> changes.add(new Change(false, words[1], words[0]));
        default -> {}
      }
    }
    rest = rest.substring(end);
    return changes;
  }

  /** The requests of the page about security. */
  @Override
  void keyring(KeyOperation operation, String key) {
    switch (operation) {
      case ADD -> request("POST", "memberlist/keys", "{\"key\":\"" + base64(key) + "\"}");
      case USE -> request("POST", "memberlist/keys/" + fingerprint(key), "{}");
      case REMOVE -> request("DELETE", "memberlist/keys/" + fingerprint(key), "");
    }
  }

  private static String fingerprint(String key) {
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(Arrays.copyOf(hash, FINGERPRINT_BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private String request(String method, String path, String body) {
    var command = new ArrayList<>(machine);
    command.addAll(List.of("curl", "-sS", "--fail-with-body", "-m", "30", "-X", method));
    if (!body.isEmpty()) {
      command.addAll(List.of("-H", "Content-Type: application/json", "-d", body));
    }
    command.add(ENDPOINT + path);
    var result = ExternalProcess.run(command);
    if (result.exitCode() != 0) {
      throw new AssertionError(name + ": " + method + " " + path + ": " + result.output());
    }
    return result.output();
  }

  @Override
  protected long heap() {
    var collected = ExternalProcess.run(List.of(java("jcmd"), Long.toString(pid()), "GC.run"));
    if (collected.exitCode() != 0) {
      throw new AssertionError(collected.output());
    }
    var metric =
        new JsonMapper().readTree(request("GET", "metrics/jvm.memory.used?tag=area:heap", ""));
    return metric.at("/measurements/0/value").asLong();
  }

  @Override
  long pid() {
    return process.pid();
  }

  @Override
  boolean isAlive() {
    return process.isAlive();
  }

  @Override
  void leave() {
    process.terminate();
  }

  @Override
  public void close() {
    process.close();
    try {
      output.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
