package io.memberlist.spring.internal.node.tags;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.internal.node.NodeDecorator;
import io.memberlist.test.VirtualCluster;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class UnannouncedTagsTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(1).started();

  private void run(BiConsumer<NodeTags, Memberlist> test) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withBean(NodeDecorator.class, () -> real -> cluster.add(real.config()).memberlist())
        .withPropertyValues(
            "memberlist.name=a",
            "memberlist.tags.zone=east",
            "memberlist.leave.enabled=false",
            "memberlist.trusted-network=true")
        .run(beans -> test.accept(beans.getBean(NodeTags.class), beans.getBean(Memberlist.class)));
  }

  private static List<String> warnings(CapturedOutput log) {
    return log.getAll().lines().filter(line -> line.contains("updateNode")).toList();
  }

  @Test
  void aTagThatKeepsChangingIsNamedOnceAfter30SecondsAndStaysUnannounced(CapturedOutput log) {
    run((tags, node) -> {
      for (int second = 0; second < 100; second++) {
        if (second != 30) {
          assertThat(warnings(log)).hasSize(second < 30 ? 0 : 1);
        }
        tags.put("load", "value-" + second);
        cluster.advance(ofSeconds(1));
      }
      assertThat(node.localNode().tags()).doesNotContainKey("load");
      node.updateNode(ofSeconds(5));
      tags.put("role", "worker");
      cluster.advance(ofMinutes(2));
    });

    assertThat(warnings(log)).singleElement().asString().contains("WARN", "[load]");
  }

  @Test
  void aRemovedTagIsNamedAlsoAfterARestart(CapturedOutput log) {
    run((tags, node) -> {
      tags.put("role", "worker");
      node.shutdown();
      node.start();
      tags.remove("zone");
      cluster.advance(ofSeconds(31));
    });

    assertThat(warnings(log)).singleElement().asString().contains("[zone]");
  }

  @Test
  void changesThatAreAnnouncedOrTakenBackInTimeCauseNoWarning(CapturedOutput log) {
    run((tags, node) -> {
      for (int load = 0; load < 5; load++) {
        tags.put("load", "value-" + load);
        cluster.advance(ofSeconds(29));
        node.updateNode(ofSeconds(5));
      }
      tags.remove("zone");
      tags.put("zone", "east");
      tags.remove("unknown");
      cluster.advance(ofMinutes(2));
    });

    assertThat(warnings(log)).isEmpty();
  }

  @Test
  void noWarningFollowsALeaveOrAStop(CapturedOutput log) {
    run((tags, node) -> {
      tags.put("role", "worker");
      node.leave(ofSeconds(5));
      cluster.advance(ofMinutes(2));
      node.shutdown();
      node.start();
      tags.put("role", "none");
    });
    cluster.advance(ofMinutes(2));

    assertThat(warnings(log)).isEmpty();
  }
}
