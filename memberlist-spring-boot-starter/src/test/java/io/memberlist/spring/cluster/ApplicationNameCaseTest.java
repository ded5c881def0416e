package io.memberlist.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistCoordinatorAutoConfiguration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class ApplicationNameCaseTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static ApplicationContextRunner named(String application) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=" + application,
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0",
            "memberlist.coordinator.settle-time=0");
  }

  @Test
  void namesThatDifferOnlyInCaseHaveACoordinatorEachAndAWarning(CapturedOutput output) {
    named("Orders")
        .withPropertyValues("memberlist.name=a")
        .run(
            a ->
                named("orders")
                    .withPropertyValues("memberlist.name=b")
                    .run(
                        b -> {
                          b.getBean(Memberlist.class)
                              .join(List.of(a.getBean(Memberlist.class).localNode().addressText()));

                          await()
                              .atMost(PATIENCE)
                              .until(a.getBean(MemberlistCoordinator.class)::isCoordinator);
                          await()
                              .atMost(PATIENCE)
                              .until(b.getBean(MemberlistCoordinator.class)::isCoordinator);
                          await()
                              .atMost(PATIENCE)
                              .untilAsserted(
                                  () ->
                                      assertThat(output)
                                          .contains(
                                              "'orders'",
                                              "'Orders'",
                                              "jobs run twice",
                                              "spring.application.name"));
                        }));
  }
}
