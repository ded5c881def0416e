package io.memberlist.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Statistics;
import io.memberlist.transport.NetTransport;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The README's example as a process of its own: a web application with the actuator, seeds, a key,
 * cache eviction and a job.
 */
final class ExampleProcess {

  /** What the starters for web, actuator and caches bring along. */
  private static final Pattern SPRING =
      Pattern.compile(
          ".*[/\\\\](spring-(boot(-(autoconfigure|web-server|webmvc|servlet|tomcat|cache|jackson"
              + "|http-converter|actuator.*|health|micrometer-.*))?|core|beans|context(-support)?|aop"
              + "|expression|web|webmvc)-\\d|tomcat-|jackson-|logback-|slf4j-api|jul-to|commons-logging"
              + "|snakeyaml|jakarta.annotation|micrometer-(observation|commons|core|jakarta9)"
              + "|HdrHistogram|jspecify)[^/\\\\]*");

  private static final Pattern STARTER =
      Pattern.compile(
          ".*(memberlist-(core|cluster|spring-boot(3|-ui|-reactor|-starter))[/\\\\].*"
              + "|msgpack[^/\\\\]*)");

  private static final Pattern CPU = Pattern.compile("CPU time of the start: (\\d+) ms");

  /** It ends after the job's first run. Without the starter, the JVM ignores the annotation. */
  private static final String SOURCE =
      """
      package orders;

      import io.memberlist.spring.cluster.RunOnCoordinator;
      import java.util.concurrent.CountDownLatch;
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.autoconfigure.SpringBootApplication;
      import org.springframework.cache.annotation.*;
      import org.springframework.scheduling.annotation.*;
      import org.springframework.stereotype.Component;

      @SpringBootApplication
      @EnableCaching
      @EnableScheduling
      class Orders {
        static final CountDownLatch REPORTED = new CountDownLatch(1);

        public static void main(String[] arguments) throws InterruptedException {
          SpringApplication.run(Orders.class, arguments);
          var cpu = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
          System.out.println("CPU time of the start: " + cpu.toMillis() + " ms");
          REPORTED.await();
          Runtime.getRuntime().halt(0);
        }
      }

      @Component
      class Prices {
        @CacheEvict("prices")
        public void priceChanged(String sku) {}

        @Scheduled(cron = "* * * * * *")
        @RunOnCoordinator
        public void sendReports() {
          Orders.REPORTED.countDown();
        }
      }
      """;

  private final Path folder;

  ExampleProcess(Path folder) {
    this.folder = folder;
    assertThat(Javac.errors(List.of(SOURCE), folder)).isEmpty();
  }

  /** Runs the example, and returns the CPU time of its start in milliseconds. */
  long run(boolean withStarter, String... jvmOptions) throws IOException, InterruptedException {
    int port = freePort();
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(jvmOptions));
    command.add("-Dspring.getenv.ignore=true");
    command.addAll(
        List.of(
            "-cp",
            folder + File.pathSeparator + dependencies(withStarter),
            "orders.Orders",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.application.name=orders",
            "--memberlist.bind-addr=127.0.0.1",
            "--memberlist.bind-port=" + port,
            "--memberlist.join.seeds=127.0.0.1:" + port,
            "--memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
            "--memberlist.cache-eviction.enabled=true",
            "--memberlist.coordinator.settle-time=0"));
    var log = folder.resolve("output");
    var process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      boolean ended = process.waitFor(5, TimeUnit.MINUTES);
      var output = Files.readString(log);
      assertThat(ended && process.exitValue() == 0).as(output).isTrue();
      return Long.parseLong(CPU.matcher(output).results().findFirst().orElseThrow().group(1));
    } finally {
      process.destroyForcibly();
    }
  }

  private static String dependencies(boolean withStarter) {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry ->
            SPRING.matcher(entry).matches() || (withStarter && STARTER.matcher(entry).matches()))
        .collect(joining(File.pathSeparator));
  }

  /** Returns a port for TCP and UDP. One that Windows offers for TCP may be reserved for UDP. */
  private static int freePort() {
    var transport = NetTransport.bind("example", List.of("127.0.0.1"), 0, new Statistics());
    try {
      return transport.boundPort();
    } finally {
      transport.shutdown();
    }
  }
}
