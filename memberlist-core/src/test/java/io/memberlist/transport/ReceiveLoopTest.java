package io.memberlist.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
@Tag("sockets")
class ReceiveLoopTest {

  private static final long MILLI = 1_000_000;

  private final List<Long> pauses = new ArrayList<>();
  private int attempts;

  @Test
  void whatFailsIsRetriedWithGrowingPauses() {
    loop(this::fail, this::fourSecondsOver).run();

    assertThat(pauses)
        .startsWith(
            LongStream.of(5, 10, 20, 40, 80, 160, 320, 640, 1000, 1000, 1000)
                .map(ms -> ms * MILLI)
                .boxed()
                .toArray(Long[]::new));
    assertThat(attempts).isBetween(9, 13);
  }

  @Test
  void shutdownEndsAPauseAtOnce() throws Exception {
    var stopped = new CountDownLatch(1);
    var pausing = new CountDownLatch(1);
    ReceiveLoop.Pause longPause =
        nanos -> {
          pausing.countDown();
          NetTransport.untilStopped(stopped).nanos(TimeUnit.HOURS.toNanos(1));
        };
    var thread =
        new Thread(new ReceiveLoop("fail", this::fail, () -> stopped.getCount() == 0, longPause));
    thread.start();
    pausing.await();

    stopped.countDown();

    thread.join(60_000);
    assertThat(thread.isAlive()).isFalse();
  }

  @Test
  void successResetsThePause() {
    loop(this::failButTheThirdTime, () -> attempts == 5).run();

    assertThat(pauses).containsExactly(5 * MILLI, 10 * MILLI, 5 * MILLI);
  }

  @Test
  void errorsAfterShutdownAreNotRetried() throws Exception {
    var listening = new ServerSocket(0);
    listening.close();
    var stopped = new boolean[1];

    loop(
            () -> {
              stopped[0] = true;
              listening.accept();
              throw new AssertionError("accepted on a closed socket");
            },
            () -> stopped[0])
        .run();

    assertThat(pauses).isEmpty();
  }

  private ReceiveLoop loop(ReceiveLoop.Step step, BooleanSupplier stopped) {
    return new ReceiveLoop("fail", step, stopped, pauses::add);
  }

  private void fail() throws IOException {
    attempts++;
    throw new IOException("on purpose");
  }

  private void failButTheThirdTime() throws IOException {
    if (++attempts != 3) {
      throw new IOException("on purpose");
    }
  }

  private boolean fourSecondsOver() {
    return pauses.stream().mapToLong(Long::longValue).sum() >= 4_000 * MILLI;
  }
}
