package io.memberlist.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodecPoolTest {

  private final CodecPool<Object> pool = new CodecPool<>(Object::new);

  @Test
  void aCodecIsReusedButNeverLentTwice() {
    var first = borrow(3);
    first.forEach(pool::release);

    assertThat(borrow(5)).containsAll(first).doesNotHaveDuplicates();
  }

  @Test
  void aBurstOfSendersLeavesOnlyAFewCodecsBehind() {
    var burst = borrow(100);
    burst.forEach(pool::release);

    assertThat(borrow(100)).filteredOn(burst::contains).hasSizeLessThan(10);
  }

  private List<Object> borrow(int count) {
    return Stream.generate(pool::borrow).limit(count).toList();
  }
}
