package io.memberlist.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.broadcast.Broadcast;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.broadcast.UniqueBroadcast;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A delegate that names its queue lets gossip rest while that is empty. */
class GuardedHooksTest {

  private final TransmitLimitedQueue queue = new TransmitLimitedQueue(1, () -> 2);

  private final Delegate queueing =
      new Delegate() {
        @Override
        public TransmitLimitedQueue broadcastQueue() {
          return queue;
        }
      };

  record Message(byte[] message) implements UniqueBroadcast {
    @Override
    public boolean invalidates(Broadcast other) {
      return false;
    }

    @Override
    public void finished() {}
  }

  private static GuardedHooks hooks(@Nullable Delegate delegate) {
    var config = Config.lan().name("a").delegate(delegate).build();
    return new GuardedHooks(new LocalNode(new TestRuntime(), config, null, new Measurements(null)));
  }

  @Test
  void gossipHasSomethingToAskForOnlyWhileTheQueueHas() {
    var hooks = hooks(queueing);
    assertThat(hooks.mayHaveUserBroadcasts()).isFalse();

    queue.queueBroadcast(new Message("m".getBytes(UTF_8)));

    assertThat(hooks.mayHaveUserBroadcasts()).isTrue();
    assertThat(hooks.userBroadcasts(3, 100)).hasSize(1);
    assertThat(hooks.mayHaveUserBroadcasts()).isFalse();
  }

  @Test
  void aDelegateThatNamesNoQueueHasToBeAskedEveryTime() {
    assertThat(hooks(new Delegate() {}).mayHaveUserBroadcasts()).isTrue();
    assertThat(hooks(null).mayHaveUserBroadcasts()).isFalse();
  }
}
