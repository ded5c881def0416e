package io.memberlist.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.containers.orders.Orders;
import java.io.IOException;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The manual's examples for Compose and Testcontainers on a real engine. */
class DockerTest {

  private static Host host;

  @BeforeAll
  static void startTheEngine() throws IOException {
    host = new Host("docker");
  }

  @AfterEach
  void removeWhatHasBeenStarted() {
    host.attempt("kill -KILL $(cat application.pid); rm application.pid");
    host.run("docker ps -aq | xargs -r docker rm --force");
  }

  @AfterAll
  static void stopTheEngine() throws IOException {
    if (host != null) {
      host.close();
    }
  }

  @Test
  void theReplicasOfComposeRunEachJobOnceThroughAStartAKillAndARecreate() throws IOException {
    host.write("compose.yaml", Manual.example("reference/deployment.md", "replicas: 3"));
    var containers =
        new Replicas(
            host,
            "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' $(docker ps -q)",
            "docker/containers/*/*-json.log");

    host.run("docker-compose up --detach");
    containers.awaitCluster(3);
    assertThat(containers.dailyRuns()).isOne();

    long first = Replicas.dueTime();
    host.run("docker kill " + containers.coordinator());
    containers.awaitCluster(2);
    host.run("docker-compose up --detach");
    containers.awaitCluster(3);
    containers.assertEachDueTimeRanOnceSince(first);

    host.run("docker-compose up --detach --force-recreate");
    containers.awaitCluster(3);
    containers.assertNoDueTimeRanTwice();
  }

  @Test
  void anApplicationJoinsTheLabelledServiceThatSpringBootStartsWithCompose() throws IOException {
    host.write(
        "development/compose.yaml",
        """
        services:
          orders:
            image: example/orders
            labels:
              org.springframework.boot.service-connection: memberlist
            ports: ["7946:7946/tcp", "7946:7946/udp"]
            environment:
              MEMBERLIST_ADVERTISEADDR: ${ADDRESS}
              MEMBERLIST_SECRETKEY: ${GOSSIP_KEY}
        """);

    assertJoins(
        "compose",
        "--spring.docker.compose.file=development/compose.yaml --memberlist.secret-key=$GOSSIP_KEY");
  }

  @Test
  void anApplicationJoinsTheContainerOfTestcontainers() throws IOException {
    var example = Manual.example("reference/testing.md", "@ServiceConnection");
    host.write("Containers.java", "import org.springframework.context.annotation.*;\n" + example);
    var source = host.folder().resolve("Containers.java").toString();
    var javac = ToolProvider.getSystemJavaCompiler();
    assertThat(javac.run(null, null, null, "-proc:none", "-cp", Host.CLASS_PATH, source)).isZero();

    assertJoins(
        "testcontainers",
        "--spring.main.sources=Containers --spring.docker.compose.enabled=false"
            + " --memberlist.trusted-network=true");
  }

  /** Starts the application on the host itself, as a developer does. */
  private static void assertJoins(String name, String arguments) {
    // Testcontainers would pull images for its checks, for cleaning up, and to find the host.
    host.run(
        """
        export TESTCONTAINERS_CHECKS_DISABLE=true TESTCONTAINERS_RYUK_DISABLED=true
        export TESTCONTAINERS_HOST_OVERRIDE=localhost
        "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData \
          -Duser.home="$HOME" -cp '.:%s' %s %s >%s.log 2>&1 &
        echo $! >application.pid
        """
            .formatted(Host.CLASS_PATH, Orders.class.getName(), arguments, name));
    var log = host.folder().resolve(name + ".log");

    Host.await("two members that answer over UDP, in " + log)
        .untilAsserted(() -> {
          if (host.attempt("kill -0 $(cat application.pid)").isEmpty()) {
            throw new IllegalStateException("The application has ended:\n" + Host.read(log));
          }
          assertThat(Replicas.hasMembers(host, "127.0.0.1", 2)).isTrue();
        });
  }
}
