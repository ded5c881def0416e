package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.actuate.MemberlistMetricsAutoConfiguration;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;

/** Mistakes that would otherwise pass without a word. */
@ExtendWith(OutputCaptureExtension.class)
class EventMistakesTest {

  @ClusterEvent("accessors")
  static final class Accessors {
    private String id;

    String id() {
      return id;
    }

    public String getKind() {
      return "order";
    }
  }

  @ClusterEvent("nested")
  record Nested(List<Accessors> lines) {}

  @ClusterEvent("plain")
  record Plain(String id) {}

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues("memberlist.standalone=true");

  private static List<String> lines(CapturedOutput output, String text) {
    return output.getOut().lines().filter(line -> line.contains(text)).toList();
  }

  @Test
  void anEventThatWouldArriveChangedIsRefusedWithItsRemedy() {
    var filled = new Accessors();
    filled.id = "7";
    runner.run(context ->
        assertThatIllegalArgumentException()
            .isThrownBy(() ->
                context.getBean(ClusterEventPublisher.class).publish(new Nested(List.of(filled))))
            .withMessageContainingAll(
                "cluster event 'nested'", "Accessors.id", "Give it a getter"));
  }

  @Test
  void onlyAnEventGivenToSpringsPublisherIsSaidToStayLocal(CapturedOutput output) {
    runner.run(context -> {
      var heard = new CopyOnWriteArrayList<Object>();
      context.addApplicationListener(ApplicationListener.forPayload(heard::add));
      context.getBean(ClusterEventPublisher.class).publish(new Nested(List.of()));
      context.publishEvent(new Plain("1"));
      context.publishEvent(new Plain("2"));
      context.publishEvent("no cluster event");
      await().until(() -> heard.contains(new Nested(List.of())));

      assertThat(heard).contains(new Plain("1"), new Plain("2"));
      assertThat(FeatureStatus.ofAll(context.getBeanFactory()))
          .anyMatch(status -> status.eventBacklog().isPresent());
    });

    assertThat(lines(output, "Spring's own publisher"))
        .singleElement()
        .asString()
        .contains(Plain.class.getName(), "ClusterEventPublisher");
  }

  @Test
  void eventsBehindAHungListenerShowInTheMeters() {
    var free = new CompletableFuture<Void>();
    runner
        .withConfiguration(AutoConfigurations.of(MemberlistMetricsAutoConfiguration.class))
        .run(context -> {
          var registry = new SimpleMeterRegistry();
          context.getBean("memberlistClusterMetersOfStarter", MeterBinder.class).bindTo(registry);
          var waiting = registry.get("memberlist.cluster.events.waiting").gauge();
          var oldest = registry.get("memberlist.cluster.events.oldest").gauge();
          context.addApplicationListener(ApplicationListener.forPayload(event -> free.join()));

          try {
            for (int i = 0; i < 3; i++) {
              context.getBean(ClusterEventPublisher.class).publish(new Plain("" + i));
            }
            await().until(() -> waiting.value() == 2 && oldest.value() > 0);
          } finally {
            free.complete(null);
          }

          await().until(() -> waiting.value() == 0 && oldest.value() == 0);
        });
  }
}
