package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.spring.event.NodeFailedEvent;
import io.memberlist.spring.test.MemberlistEvents;
import io.memberlist.spring.test.MemberlistTest;
import io.memberlist.spring.test.TestCluster;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;

/** Further instances of the application, here of a slice without any feature. */
@MemberlistTest(peers = 1, properties = "memberlist.secret-key=${UNSET_GOSSIP_KEY}")
class InstancesTest {

  @Autowired private Memberlist node;
  @Autowired private MemberlistEvents events;

  @RepeatedTest(2)
  void anInstanceLivesForOneTest(TestCluster cluster) {
    assertThat(node.numMembers()).isEqualTo(2);

    var other = cluster.startInstance();

    assertThat(other.bean(Memberlist.class).numMembers()).isEqualTo(3);
  }

  @Test
  void theListenersHaveHeardOfAKillWhenItReturns(TestCluster cluster) {
    cluster.startInstance().kill();

    assertThat(events).ofType(NodeFailedEvent.class).hasSize(1);
  }

  @Test
  void aFailedStartSaysWhy(TestCluster cluster) {
    assertThatThrownBy(() -> cluster.startInstance("memberlist.gossip-nodes=-1"))
        .hasMessageContaining("did not start")
        .hasStackTraceContaining("memberlist.gossip-nodes");
  }

  @Test
  @DirtiesContext
  void aTestMayDirtyItsContext(TestCluster cluster) {
    assertThat(cluster.startInstance().context().isActive()).isTrue();
  }
}
