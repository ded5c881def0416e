package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.memberlist.spring.cluster.ClusterEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A generated {@code equals} also compares what Jackson leaves out, so publishing avoids it. */
class EntityEqualityTest {

  public static class Entity {
    public List<String> names = List.of("a");
    @JsonIgnore public int compared;

    @Override
    public boolean equals(Object other) {
      compared++;
      return other instanceof Entity;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** Its copy is written differently, as a set in another order is. */
  public static class Cyclic {
    @JsonIgnore public boolean original;

    public String getKind() {
      return original ? "original" : "copy";
    }

    @Override
    public boolean equals(Object other) {
      throw new StackOverflowError();
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  @ClusterEvent("changed")
  record Changed(Entity entity) {}

  @ClusterEvent("linked")
  record Linked(Cyclic cyclic) {}

  @Test
  void anEventWhoseCopyIsWrittenAlikeIsNotCompared() {
    var entity = new Entity();

    ReadBackCheckTest.publish(new Changed(entity));

    assertThat(entity.compared).isZero();
  }

  @Test
  void anEqualsWithoutEndDoesNotFailThePublish() {
    var cyclic = new Cyclic();
    cyclic.original = true;

    assertThatNoException().isThrownBy(() -> ReadBackCheckTest.publish(new Linked(cyclic)));
  }
}
