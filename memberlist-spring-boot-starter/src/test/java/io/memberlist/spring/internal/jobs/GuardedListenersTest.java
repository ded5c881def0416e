package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeFailedEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A guarded listener misses the failure of the coordinator itself, and startup says so. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class GuardedListenersTest {

  static class Lossy implements ApplicationListener<NodeLeftEvent> {

    @Override
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void onApplicationEvent(NodeLeftEvent event) {}

    @EventListener
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void left(NodeLeftEvent event) {}

    @EventListener({NodeJoinedEvent.class, NodeFailedEvent.class})
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void failed() {}

    @EventListener
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void changed(NodeEvent event) {}

    @EventListener
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void any(MemberlistEvent event) {}
  }

  @EnableScheduling
  static class Sound {

    @EventListener
    public void everywhere(NodeLeftEvent event) {}

    @EventListener
    @RunOnCoordinator
    public void joined(NodeJoinedEvent event) {}

    @Scheduled(fixedDelay = 60_000)
    @RunOnCoordinator
    public void compare() {}

    @EventListener(NodeLeftEvent.class)
    @Scheduled(fixedDelay = 60_000)
    @RunOnCoordinator
    public void compareAlsoAtOnce() {}
  }

  @Test
  void eachListenerOfDeparturesIsNamedOnceAndTheRemedyIsQuiet(CapturedOutput output) {
    TestApplication.startWithoutWeb(
            List.of(Lossy.class, Sound.class), "memberlist.trusted-network=true")
        .close();

    var warnings = output.getAll().lines().filter(line -> line.contains(" WARN ")).toList();
    for (var method : List.of("onApplicationEvent", "left", "failed", "changed", "any")) {
      assertThat(warnings)
          .filteredOn(line -> line.contains("Lossy." + method + " "))
          .as(method)
          .singleElement()
          .asString()
          .contains("runs nowhere", "members()", "@Scheduled");
    }
    assertThat(warnings).noneMatch(line -> line.contains("Sound."));
  }
}
