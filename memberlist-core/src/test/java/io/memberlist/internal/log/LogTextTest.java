package io.memberlist.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class LogTextTest {

  @Test
  void anAddressIsShownAsHostAndPortOrAsUnknown() {
    assertThat(LogText.of((InetSocketAddress) null)).isEqualTo("<unknown address>");
    assertThat(LogText.of(new InetSocketAddress("127.0.0.1", 7946))).isEqualTo("127.0.0.1:7946");
  }
}
