package io.memberlist.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus, with the manual's configuration, asks the sample for the instances. */
@Tag("extended")
class PrometheusDiscoveryTest {

  private final String host = Cluster.freshAddress();

  @Test
  void prometheusScrapesEachInstanceUnderItsApplicationsName(@TempDir Path folder)
      throws IOException {
    var program = Externals.PROMETHEUS.require();
    var jar = SampleProcess.requireJar();
    var scraping = Readme.read("docs/reference/calls.md").snippet("text", "http_sd_configs");
    var settings =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            "global: {scrape_interval: 1s}\n" + scraping.replace("orders.example.org", host));
    var actuator = actuator();
    try (var stock = stock(actuator.getAddress().getPort());
        var sample =
            Applications.start(
                jar,
                stock,
                List.of(),
                List.of("--server.address=" + host, "--memberlist.discovery.hostname=" + host))) {
      Applications.awaitMember(stock, sample);
      var command =
          List.of(
              program.toString(),
              "--config.file=" + settings,
              "--storage.tsdb.path=" + folder.resolve("data"),
              "--web.listen-address=" + host + ":9090");

      try (var prometheus = new ExternalProcess("prometheus", command)) {
        Await.until(
            () -> "both instances in " + query("up") + prometheus.log(),
            Applications.LIMIT,
            () -> query("up").contains("sample") && query("items").contains("stock"));

        assertThat(query("up")).contains("\"instance\":\"" + host + ":8080\",\"job\":\"sample\"");
        assertThat(query("items")).contains("\"job\":\"stock\"", "\"42\"");
      }
    } finally {
      actuator.stop(0);
    }
  }

  /** Serves one meter on a management port and path of its own. */
  private HttpServer actuator() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(host, 0), 0);
    server.createContext(
        "/manage/prometheus",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write("items 42\n".getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    return server;
  }

  private Memberlist stock(int managementPort) {
    var tags =
        Map.of(
            "boot.app", "stock",
            "boot.port", "8081",
            "boot.mgmt", String.valueOf(managementPort),
            "boot.mgmt.path", "/manage");
    var announcer =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return Tags.encode(tags);
          }
        };
    return Memberlist.create(
        Config.lan().name("stock").bindAddr(host).bindPort(0).delegate(announcer).build());
  }

  /** Returns Prometheus' answer, or the reason why there is none yet. */
  private String query(String meter) {
    var uri = URI.create("http://" + host + ":9090/api/v1/query?query=" + meter);
    try (var answer = uri.toURL().openStream()) {
      return new String(answer.readAllBytes(), UTF_8);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
