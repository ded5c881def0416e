package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.node.TestCluster.Host;
import io.memberlist.transport.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which failed streams deserve an operator's attention. */
class StreamFailureLogTest {

  private final TestCluster cluster = new TestCluster();
  private final Host local = cluster.start(1);
  private final Host peer = cluster.start(2);
  private final Address to = peer.address();
  private final StreamFailureLog log = new StreamFailureLog(local, local.node.runner);

  @BeforeEach
  void join() {
    peer.join(1);
    cluster.runSeconds(5);
  }

  private StreamFailedException failure(IOException cause) {
    return (StreamFailedException) StreamFailedException.of(to, cause, true, Duration.ofSeconds(1));
  }

  /** Returns the levels at which a push/pull and a ping that fail in this way are logged. */
  private List<String> levels(IOException cause) {
    local.logged.clear();
    log.pushPull(to, failure(cause));
    log.ping(to, failure(cause));
    return local.logged.stream().map(line -> line.substring(0, line.indexOf(' '))).toList();
  }

  private List<String> warningsAboutTcp() {
    cluster.runSeconds(31);
    return local.logged.stream().filter(line -> line.contains("is TCP blocked?")).toList();
  }

  @Test
  void anAliveMemberThatClosesOrBreaksAStreamIsAnError() {
    assertThat(levels(new EOFException())).containsExactly("ERROR", "ERROR");
    assertThat(levels(new IOException("broken"))).containsExactly("ERROR", "ERROR");
  }

  @Test
  void aStoppingPeerIsNoError() {
    peer.leave();

    assertThat(levels(new EOFException())).containsExactly("INFO", "DEBUG");
  }

  @Test
  void aNodeThatHasLeftTakesAClosedStreamForAStoppingPeer() {
    local.leave();

    assertThat(levels(new EOFException())).containsExactly("INFO", "DEBUG");
  }

  @Test
  void aStreamThatTheOwnShutdownBreaksIsNoError() {
    local.kill();

    assertThat(levels(new IOException("broken"))).containsExactly("DEBUG");
  }

  @Test
  void aSilentMemberIsNoErrorButGetsAWarningIfItStaysAlive() {
    assertThat(levels(new SocketTimeoutException())).containsExactly("INFO", "DEBUG");

    assertThat(warningsAboutTcp())
        .singleElement()
        .asString()
        .startsWith("WARN Reached n2 over UDP but not over TCP");
  }

  @Test
  void tcpIsNotBlamedForAMemberThatHasCrashed() {
    peer.kill();
    log.pushPull(to, failure(new SocketTimeoutException()));

    assertThat(warningsAboutTcp()).isEmpty();
  }

  @Test
  void tcpIsNotBlamedForAMemberThatHasComeBackMeanwhile() {
    log.pushPull(to, failure(new SocketTimeoutException()));
    peer.leave();
    cluster.start(2).join(1);

    assertThat(warningsAboutTcp()).isEmpty();
    assertThat(local.members()).contains("n2");
  }

  @Test
  void tcpIsNotBlamedByANodeThatHasLeftMeanwhile() {
    log.pushPull(to, failure(new SocketTimeoutException()));
    local.leave();

    assertThat(warningsAboutTcp()).isEmpty();
  }
}
