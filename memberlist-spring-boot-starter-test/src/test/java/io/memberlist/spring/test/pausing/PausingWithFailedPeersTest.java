package io.memberlist.spring.test.pausing;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.NONE;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

/** What a test class has done to the peers does not reach the classes after a pause. */
@SpringBootTest(
    classes = PausingShop.class,
    webEnvironment = NONE,
    properties = "spring.application.name=shop")
@AutoConfigureMemberlist
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class PausingWithFailedPeersTest {

  @Autowired ConfigurableApplicationContext context;
  @Autowired TestCluster cluster;
  @Autowired Memberlist node;
  @Autowired Ownership ownership;

  @Test
  void theNodeJoinsAgainAlthoughOnePeerHadFailedAndTheOtherIsFrozen() {
    cluster.peer("peer-1").fail();
    cluster.peer("peer-2").pause(ofSeconds(60));
    cluster.advance(ofSeconds(20));

    context.pause();
    context.restart();

    assertThat(node.members()).anyMatch(member -> member.name().equals("peer-1"));
  }

  @Test
  void aFailedPeerReturnsWithoutItsShareOfTheKeys() {
    cluster.peer("peer-1").shareKeys();
    cluster.peer("peer-1").fail();
    cluster.advance(ofSeconds(30));

    context.pause();
    context.restart();
    cluster.advance(ofSeconds(30));

    assertThat(IntStream.range(0, 50)).allMatch(i -> ownership.isMine("tenant-" + i));
  }
}
