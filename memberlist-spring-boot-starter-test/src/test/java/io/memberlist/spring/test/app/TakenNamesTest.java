package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.event.NodeFailedEvent;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.MemberlistEvents;
import io.memberlist.spring.test.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.context.ContextConfiguration;

/** The test starter leaves the likely bean names to the application, as the starter does. */
@SpringBootTest
@AutoConfigureMemberlist
@ContextConfiguration(initializers = TakenNamesTest.OwnBeans.class)
class TakenNamesTest {

  private static final List<String> NAMES =
      Stream.of(
              "Config",
              "Configuration",
              "Service",
              "Listener",
              "EventListener",
              "Events",
              "Seeds",
              "Controller",
              "Manager",
              "Runner")
          .map(suffix -> "memberlist" + suffix)
          .toList();

  static class OwnBean {}

  static class OwnBeans implements ApplicationContextInitializer<GenericApplicationContext> {
    @Override
    public void initialize(GenericApplicationContext context) {
      NAMES.forEach(name -> context.registerBean(name, OwnBean.class));
    }
  }

  @Test
  void theApplicationKeepsItsBeansAndEventsAreRecorded(
      ApplicationContext context, TestCluster cluster) {
    cluster.peer("peer-1").fail();
    cluster.advance(Duration.ofSeconds(20));

    assertThat(context.getBeansOfType(OwnBean.class)).containsOnlyKeys(NAMES);
    assertThat(context.getBean(Memberlist.class).numMembers()).isEqualTo(2);
    assertThat(context.getBean(MemberlistEvents.class).all())
        .hasAtLeastOneElementOfType(NodeFailedEvent.class);
  }
}
