package io.memberlist.internal.driver;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Config;
import io.memberlist.KeyHandover;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.NoSeedReachableException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node with only the old key gets the new one from its seed, if both allow that. */
@Tag("sockets")
class KeyHandoverTest {

  private static final byte[] OLD = "the old key, 128".getBytes(US_ASCII);
  private static final byte[] NEW = "the new key, 128".getBytes(US_ASCII);

  @RegisterExtension final Nodes nodes = new Nodes();

  private final Keyring rotated = Keyring.of(List.of(OLD, NEW), NEW);
  private final Keyring outdated = Keyring.of(OLD);

  private static void takePart(Keyring keys, boolean offers, boolean accepts) {
    keys.handOver(
        new KeyHandover() {
          @Override
          public byte[] offer() {
            return offers ? NEW : null;
          }

          @Override
          public boolean accept(byte[] key) {
            if (accepts) {
              keys.add(key);
              keys.use(key);
            }
            return accepts;
          }
        });
  }

  private Memberlist join(UnaryOperator<Config.Builder> seedSettings) {
    var seed = nodes.start("seed", c -> seedSettings.apply(c.keyring(rotated)));
    var newcomer = nodes.start("newcomer", c -> c.keyring(outdated));
    newcomer.join(List.of(Nodes.seed(seed)));
    return newcomer;
  }

  private void assertLockedOut(UnaryOperator<Config.Builder> seedSettings) {
    assertThatThrownBy(() -> join(seedSettings)).isInstanceOf(NoSeedReachableException.class);
    assertThat(outdated.keys()).containsExactly(OLD);
  }

  @Test
  void theNewcomerGetsTheKeyAndJoins() {
    takePart(rotated, true, true);
    takePart(outdated, false, true);

    Nodes.members(join(c -> c), 2);

    assertThat(outdated.keys()).containsExactly(NEW, OLD);
  }

  @Test
  void aSeedThatDoesNotTakePartKeepsItsKey() {
    takePart(outdated, false, true);

    assertLockedOut(c -> c);
  }

  @Test
  void aSeedMayOfferNothing() {
    takePart(rotated, false, true);
    takePart(outdated, false, true);

    assertLockedOut(c -> c);
  }

  @Test
  void aSeedThatAcceptsPlaintextKeepsItsKey() {
    takePart(rotated, true, true);
    takePart(outdated, false, true);

    assertLockedOut(c -> c.gossipVerifyIncoming(false));
  }

  @Test
  void aRemovedKeyGetsNothing() {
    takePart(rotated, true, true);
    takePart(outdated, false, true);
    rotated.remove(OLD);

    assertLockedOut(c -> c);
  }

  @Test
  void aNewcomerMayDecline() {
    takePart(rotated, true, true);
    takePart(outdated, false, false);

    assertLockedOut(c -> c);
  }
}
