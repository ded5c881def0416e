package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LargeStreamsTest {

  private final AtomicInteger waits = new AtomicInteger();
  private final LargeStreams streams = new LargeStreams(128 << 20, waits::incrementAndGet);

  private LargeStreams.Input stream(int bytes) {
    return streams.limit(new ByteArrayInputStream(new byte[bytes]), () -> 0);
  }

  @Test
  void aSmallHeapReadsFourLargeStreamsAtATimeAndAnyNumberOfSmallOnes() throws IOException {
    var open = Stream.generate(() -> stream(1 << 20)).limit(4).toList();
    for (var each : open) {
      each.readAllBytes();
    }

    assertThat(stream(60_000).readAllBytes()).hasSize(60_000);
    assertThat(waits).hasValue(0);
    assertThatExceptionOfType(SocketTimeoutException.class)
        .isThrownBy(stream(1 << 20)::readAllBytes);
    assertThat(waits).hasValue(1);

    open.get(0).release();
    assertThat(stream(1 << 20).readAllBytes()).hasSize(1 << 20);
  }
}
