package io.memberlist.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.internal.ui.ClusterViews;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PartitionRecoveryTimerTest {

  private final List<String> said = new ArrayList<>();
  private final PartitionRecoveryTimer recovery = new PartitionRecoveryTimer();
  private final Set<String> failed = new TreeSet<>();

  /** Two that look at each other; who is in {@code failed} is failed to the other. */
  private final ClusterViews views = () -> List.of(view("a"), view("b"));

  private ClusterViews.View view(String name) {
    var memberlist =
        (Memberlist)
            Proxy.newProxyInstance(
                PartitionRecoveryTimerTest.class.getClassLoader(),
                new Class<?>[] {Memberlist.class},
                (proxy, method, arguments) -> Optional.of(node((String) arguments[0])));
    return new ClusterViews.View(name, memberlist, true);
  }

  private Node node(String name) {
    return new Node(
        name,
        new byte[] {127, 0, 0, 1},
        7946,
        new byte[0],
        failed.contains(name) ? NodeState.DEAD : NodeState.ALIVE,
        1,
        Instant.EPOCH,
        Node.Versions.NONE,
        null);
  }

  private void look() {
    var words = recovery.poll(views);
    if (words != null) {
      said.add(words);
    }
  }

  @Test
  void groupsHaveMergedWhenNobodyCallsAnotherOneFailed() {
    failed.add("a");
    failed.add("b");
    recovery.begin();
    look();
    failed.remove("b");
    look();
    assertThat(said).isEmpty();

    failed.remove("a");
    look();
    look();

    assertThat(said)
        .singleElement()
        .asString()
        .matches("Both sides are together again, \\d+\\.\\d s after healing");
  }

  /** A round of rejoining may come in the moment after. */
  @Test
  void groupsMayMergeBeforeAnybodyLooksAgain() {
    failed.add("a");
    failed.add("b");
    look();
    recovery.begin();
    failed.clear();
    look();

    assertThat(said).singleElement().asString().startsWith("Both sides are together again, 0.");
  }

  @Test
  void nothingHasMergedIfNobodyNoticedTheCut() {
    look();
    recovery.begin();
    look();

    assertThat(said).isEmpty();
  }

  @Test
  void whoComesBackWithoutACutHasMergedNothing() {
    failed.add("a");
    look();
    failed.clear();
    look();

    assertThat(said).isEmpty();
  }
}
