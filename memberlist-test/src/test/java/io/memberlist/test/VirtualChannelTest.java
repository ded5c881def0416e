package io.memberlist.test;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An application tests its channels on a virtual cluster as it uses them on a real one. */
@MemberlistCluster(nodes = 3)
class VirtualChannelTest implements ChannelHandler {

  private final List<Object> heard = new ArrayList<>();
  private Channel channel;

  @Override
  public void received(String sender, byte[] message) {
    heard.add((int) message[0]);
  }

  @Override
  public void missed(Gap gap) {
    heard.add(gap);
  }

  @BeforeEach
  void open(VirtualCluster cluster) {
    channel = cluster.node(1).memberlist().channel("c", (sender, message) -> {});
    cluster.node(3).memberlist().channel("c", this);
  }

  @Test
  void aFlushLetsTimePassUntilMessagesHaveOutlastedLossAndAPause(VirtualCluster cluster) {
    cluster.loss(0.3);
    cluster.node(3).pause(ofSeconds(2));
    channel.send(new byte[] {1});
    channel.send("node-3", new byte[] {2});

    assertThat(channel.flush(ofSeconds(1))).isFalse();
    assertThat(channel.flush(ofMinutes(1))).isTrue();
    assertThat(heard).containsExactly(1, 2);
  }

  @Test
  void aSenderThatIsKilledIsAGap(VirtualCluster cluster) {
    channel.send(new byte[] {1});
    cluster.advance(ofSeconds(1));
    cluster.node(1).kill();
    cluster.advance(ofMinutes(1));

    assertThat(heard).containsExactly(1, new Gap("node-1", Gap.Cause.SENDER_FAILED));
  }
}
