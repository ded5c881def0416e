package io.memberlist.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UntrustedTextTest {

  @Test
  void ordinaryTextStaysAsItIs() {
    assertThat(UntrustedText.escape("node-ä at 10.0.0.1:7946"))
        .isEqualTo("node-ä at 10.0.0.1:7946");
  }

  @Test
  void whatCouldForgeALineOrATerminalSequenceIsEscaped() {
    assertThat(UntrustedText.escape("a\nb\u001b[2J\u2028\u202ec"))
        .isEqualTo("a\\u000ab\\u001b[2J\\u2028\\u202ec");
  }

  @Test
  void longTextIsCut() {
    assertThat(UntrustedText.escape("x".repeat(400))).hasSize(303).endsWith("xxx...");
  }
}
