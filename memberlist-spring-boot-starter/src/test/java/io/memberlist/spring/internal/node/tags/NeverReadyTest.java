package io.memberlist.spring.internal.node.tags;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.NodeDecorator;
import io.memberlist.test.VirtualCluster;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class NeverReadyTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneLineSaysWhyAnApplicationWhoseStartNeverEndsGetsNoCalls(boolean ends, CapturedOutput log) {
    var cluster = VirtualCluster.of(1).nodes(1).started();
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withBean(NodeDecorator.class, () -> unused -> cluster.node(1).memberlist())
        .withPropertyValues(
            "memberlist.discovery.port=80",
            "memberlist.leave.enabled=false",
            "memberlist.trusted-network=true")
        .run(context -> {
          if (ends) {
            AvailabilityChangeEvent.publish(
                context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
          }
          cluster.advance(NeverReady.PATIENCE.multipliedBy(3));
        });

    assertThat(log.getAll().lines().filter(line -> line.contains("discovery.follow-readiness")))
        .hasSize(ends ? 0 : 1);
  }
}
