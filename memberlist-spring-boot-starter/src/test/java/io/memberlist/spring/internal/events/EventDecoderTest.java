package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message reads the same, whatever came before it. */
class EventDecoderTest {

  private static final byte[] PAID = encoded("shop", "paid", "json");

  private final EventMessage.Decoder decoder = new EventMessage.Decoder();

  private static byte[] encoded(String target, String name, String codec) {
    return new EventMessage(new UUID(1, 2), 6, target, name, codec, new byte[] {3}, true).encode();
  }

  @ParameterizedTest
  @CsvSource({
    "ship, paid, json",
    "shop, pain, json",
    "shop, paid, jsoN",
    "shop, paid, json2",
    "sho, ppaid, json",
    "shop, größe, json",
    "'', '', ''"
  })
  void eachMessageHasItsOwnTargetNameAndCodec(String target, String name, String codec) {
    var other = encoded(target, name, codec);

    for (var each : new byte[][] {other, PAID, other, other, PAID}) {
      assertThat(decoder.decode(each).encode()).isEqualTo(each);
    }
  }

  @Test
  void aTruncatedMessageIsRefusedAndLeavesTheNextIntact() {
    for (int length = 0; length < PAID.length; length++) {
      var truncated = Arrays.copyOf(PAID, length);
      assertThat(decoder.decode(PAID).encode()).isEqualTo(PAID);
      assertThatRuntimeException().isThrownBy(() -> decoder.decode(truncated));
    }
  }

  @Test
  void messagesOfOneKindShareTheirStrings() {
    assertThat(decoder.decode(PAID).name()).isSameAs(decoder.decode(PAID.clone()).name());
  }
}
