package io.memberlist.cluster.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyRotationExceptionTest {

  @Test
  void textOfAnotherMemberBeginsNoLineOfItsOwn() {
    var refusal = new KeyRotationException(Map.of("a\nb", "has failed: c\rd"));

    assertThat(refusal.getMessage()).doesNotContain("\n", "\r");
    assertThat(refusal.members()).containsOnlyKeys("a\nb");
  }
}
