package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.memberlist.Memberlist;
import io.memberlist.TransportBindException;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.SeedProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

/** One configuration starts several instances on a machine, if all its seeds are there. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class OneMachineTest {

  /** Each test has a loopback address of its own, on which the default port is free. */
  private final String host =
      "127.%d.%d.1"
          .formatted(
              ThreadLocalRandom.current().nextInt(1, 255),
              ThreadLocalRandom.current().nextInt(255));

  private final ApplicationContextRunner instance =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=" + host,
              "memberlist.join.seeds=" + host,
              "memberlist.keep-alive=false",
              "memberlist.leave.propagation-delay=0");

  @BeforeEach
  void thePortIsFree() {
    try {
      takePort().close();
    } catch (IOException e) {
      abort("cannot bind " + host + ":7946: " + e);
    }
  }

  private ServerSocket takePort() throws IOException {
    return new ServerSocket(7946, 1, InetAddress.getByName(host));
  }

  private static Memberlist node(ApplicationContext context) {
    return context.getBean(Memberlist.class);
  }

  @Test
  void theSecondInstanceTakesAFreePortAndJoinsTheFirst(CapturedOutput output) {
    instance.run(first ->
        instance.run(second -> {
          await().until(() -> node(first).numMembers() == 2);
          assertThat(node(first).localNode().address().getPort()).isEqualTo(7946);
          assertThat(output).contains("free port " + node(second).localNode().address().getPort());
        }));
  }

  @Test
  void instancesThatStartAtTheSameTimeJoinAsWell() {
    // The port is still free when this one is configured, and taken when it starts.
    instance
        .withPropertyValues("memberlist.auto-startup=false")
        .run(slow ->
            instance.run(fast -> {
              slow.getBean(MemberlistLifecycle.class).start();
              await().until(() -> node(fast).numMembers() == 2);
            }));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bind-port=7946",
        "advertise-port=7946",
        "join.seeds=",
        "join.seeds=HOST:7947",
        "join.seeds=HOST:7946,192.0.2.1:7946",
        "join.seeds=orders.invalid"
      })
  void everywhereElseABusyPortFailsTheStart(String property) throws IOException {
    assertFails(instance.withPropertyValues("memberlist." + property.replace("HOST", host)));
  }

  @Test
  void withASeedProviderToo() throws IOException {
    assertFails(instance.withBean(SeedProvider.class, () -> List::of));
  }

  private void assertFails(ApplicationContextRunner runner) throws IOException {
    try (var unused = takePort()) {
      runner.run(context ->
          assertThat(context).getFailure().hasCauseInstanceOf(TransportBindException.class));
    }
  }
}
