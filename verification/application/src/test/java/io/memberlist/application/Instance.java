package io.memberlist.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.application.shop.Shop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One process of the shop, and requests to it as a member of staff. */
final class Instance {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String KEY =
      Base64.getEncoder().encodeToString("only for this shop's tests......".getBytes(UTF_8));

  private final String name;
  private final Path folder;
  private final Process process;
  private volatile int port;
  private volatile String cookie;
  private volatile boolean killed;

  Instance(String name, Path folder, Version version, List<String> arguments) throws IOException {
    this.name = name;
    this.folder = Files.createDirectories(folder.resolve(name));
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms128m", "-Xmx256m"));
    command.addAll(
        List.of("-cp", version.classPath(), Shop.class.getName(), "--memberlist.name=" + name));
    command.addAll(arguments);
    var builder = new ProcessBuilder(command).directory(this.folder.toFile());
    builder.environment().put("GOSSIP_KEY", KEY);
    process =
        builder
            .redirectErrorStream(true)
            .redirectOutput(this.folder.resolve("log").toFile())
            .start();
  }

  String name() {
    return name;
  }

  /** Waits as a load balancer does, for the readiness probe. */
  void awaitReady() {
    Await.until(
        name + " to be ready",
        () -> {
          assertThat(process.isAlive())
              .withFailMessage(() -> name + " has ended:\n" + String.join("\n", log()))
              .isTrue();
          if (folder.resolve("port").toFile().length() == 0) {
            return false;
          }
          port = Integer.parseInt(Files.readString(folder.resolve("port")));
          return send(request("/actuator/health/readiness")).join().statusCode() == 200;
        });
    cookie = logIn("staff");
  }

  /** Returns the cookie of a new session. */
  String logIn(String user) {
    return logIn(user, user).headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }

  boolean admits(String user, String password) {
    return !logIn(user, password).headers().firstValue("Location").orElseThrow().contains("error");
  }

  private HttpResponse<String> logIn(String user, String password) {
    var form = BodyPublishers.ofString("username=" + user + "&password=" + password);
    var request =
        request("/login").header("Content-Type", "application/x-www-form-urlencoded").POST(form);
    return send(request).join();
  }

  String get(String path) {
    return bodyOf(request(path)).join();
  }

  CompletableFuture<String> post(String path) {
    return bodyOf(request(path).POST(BodyPublishers.noBody()));
  }

  boolean hasHeardOf(String purchase) {
    return !get("/purchases/" + purchase + "/heard").equals("0");
  }

  URI uri(String scheme, String path) {
    return URI.create(scheme + "://127.0.0.1:" + port + path);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(uri("http", path)).timeout(Await.LIMIT);
  }

  private CompletableFuture<String> bodyOf(HttpRequest.Builder request) {
    return send(request.header("Cookie", cookie))
        .thenApply(response -> {
          assertThat(response.statusCode()).as("%s of %s", response, name).isEqualTo(200);
          return response.body();
        });
  }

  private static CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(request.build(), BodyHandlers.ofString());
  }

  void beginToStop() {
    process.destroy();
  }

  boolean wasKilled() {
    return killed;
  }

  void kill() {
    killed = true;
    process.destroyForcibly();
    awaitEnd();
  }

  void awaitEnd() {
    Await.until(name + " to end", () -> !process.isAlive());
  }

  List<String> log() {
    try {
      return new String(Files.readAllBytes(folder.resolve("log")), UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
