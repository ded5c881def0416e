package io.memberlist.internal.node;

import io.memberlist.MemberlistException;
import io.memberlist.RemoteErrorException;
import io.memberlist.TransportException;
import io.memberlist.VetoException;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.net.ConnectFailures.SystemTimeoutException;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MalformedMessageException.Reason;
import io.memberlist.internal.wire.Refusal;
import io.memberlist.transport.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Why a stream failed. It carries the reason for a {@code SeedFailure}, the exception for the
 * application and the result for the core.
 */
public final class StreamFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String reason;
  private final MemberlistException typed;
  private final boolean connected;

  StreamFailedException(String reason, MemberlistException typed, boolean connected) {
    super(reason, typed, false, false);
    this.reason = reason;
    this.typed = typed;
    this.connected = connected;
  }

  private StreamFailedException(
      Address to, String reason, String hint, @Nullable Throwable cause, boolean connected) {
    this(
        reason,
        new TransportException("stream to " + to + " failed: " + reason + hint, to, cause),
        connected);
  }

  /** One of the closed list of reasons. */
  String reason() {
    return reason;
  }

  /** What an application is told. */
  public MemberlistException typed() {
    return typed;
  }

  StreamResult result() {
    return !connected && typed.getCause() instanceof ConnectException
        ? StreamResult.REFUSED
        : StreamResult.FAILURE;
  }

  /** Whether the connection was made at least. */
  boolean connected() {
    return connected;
  }

  /**
   * What a stream has failed with; whatever a delegate has thrown stays as it is.
   *
   * @param connected whether the connection was made
   * @param timeout that a time-out has exceeded
   */
  static Throwable of(Address to, Throwable e, boolean connected, Duration timeout) {
    var text = LogText.of(e);
    if (e instanceof MalformedMessageException malformed) {
      return unreadable(to, malformed);
    }
    if (e instanceof MemberlistException typed) {
      return new StreamFailedException("failed: " + text, typed, true);
    }
    if (e instanceof SocketTimeoutException) {
      var applied = e instanceof SystemTimeoutException system ? system.elapsed() : timeout;
      var reason = "timed out after " + LogText.of(applied);
      return new StreamFailedException(to, reason, "", e, connected);
    }
    if (e instanceof ConnectException && !connected) { // its text is in the system's language
      var hint = "; is the port reachable over TCP and UDP?";
      return new StreamFailedException(to, "connection refused", hint, e, false);
    }
    if (e instanceof IOException && !connected) {
      return new StreamFailedException(to, "unreachable: " + text, "", e, false);
    }
    if (e instanceof EOFException || e instanceof SocketException) {
      return closedWithoutResponse(to, e);
    }
    return e instanceof IOException || e instanceof IllegalArgumentException
        ? new StreamFailedException(to, "failed: " + text, "", e, true)
        : e;
  }

  private static StreamFailedException unreadable(Address to, MalformedMessageException e) {
    if (e.refusal() == Refusal.END_OF_STREAM) {
      return closedWithoutResponse(to, e);
    }
    return e.reason() == Reason.DECRYPT
        ? new StreamFailedException(
            to, "could not decrypt the answer", ": " + e.getMessage(), e, true)
        : notMemberlist(to, String.valueOf(e.getMessage()), e);
  }

  private static StreamFailedException closedWithoutResponse(Address to, Throwable cause) {
    var reason = "connection closed without an answer (different label or encryption?)";
    return new StreamFailedException(to, reason, "", cause, true);
  }

  /** The answer is not what was asked for. */
  static StreamFailedException notMemberlist(Address to, String detail, @Nullable Throwable cause) {
    var reason = "the answer is not memberlist's (is this the right port?)";
    return new StreamFailedException(to, reason, ": " + detail, cause, true);
  }

  /** The peer would take a loopback address that it is told for one of its own. */
  public static StreamFailedException notReachable(Address to, String advertised, String remedy) {
    var reason = "this node announces " + advertised + ", where others cannot reach it; " + remedy;
    return new StreamFailedException(to, reason, "", null, true);
  }

  /** The peer sent an err message. */
  static StreamFailedException refused(String remoteText) {
    return new StreamFailedException(
        "refused: " + remoteText, new RemoteErrorException(remoteText), true);
  }

  /** The merge delegate threw. */
  static StreamFailedException vetoed(Throwable e) {
    var text = LogText.of(e);
    var typed = e instanceof VetoException veto ? veto : new VetoException(text);
    var by = typed.vetoedBy() == null ? "" : " " + typed.vetoedBy();
    return new StreamFailedException("vetoed by MergeDelegate" + by + ": " + text, typed, true);
  }
}
