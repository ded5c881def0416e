package io.memberlist.internal.node;

import io.memberlist.MemberlistException;
import io.memberlist.RemoteErrorException;
import io.memberlist.TransportException;
import io.memberlist.VetoException;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.net.ConnectFailures.SystemTimeoutException;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MalformedMessageException.Reason;
import io.memberlist.transport.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Describes a failed stream for its three audiences: a short reason for a {@code SeedFailure}, an
 * exception for the application, and a result for the protocol.
 */
public final class StreamFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final String CLOSED =
      "connection closed without an answer (different label or encryption?)";

  private final String reason;
  private final MemberlistException apiException;
  private final boolean connected;

  StreamFailedException(String reason, MemberlistException apiException, boolean connected) {
    super(reason, apiException, false, false);
    this.reason = reason;
    this.apiException = apiException;
    this.connected = connected;
  }

  private StreamFailedException(
      Address to, String reason, String hint, @Nullable Throwable cause, boolean connected) {
    this(
        reason,
        new TransportException("stream to " + to + " failed: " + reason + hint, to, cause),
        connected);
  }

  /** Returns the short reason, as {@code SeedFailure} documents it. */
  String reason() {
    return reason;
  }

  /** Returns the exception that the application should see. */
  public MemberlistException apiException() {
    return apiException;
  }

  StreamResult result() {
    return !connected && apiException.getCause() instanceof ConnectException
        ? StreamResult.REFUSED
        : StreamResult.FAILURE;
  }

  /** Returns whether the connection was established before the failure. */
  boolean connected() {
    return connected;
  }

  /** Returns whether the peer could not be reached, or has not answered in time. */
  boolean isUnanswered() {
    var cause = apiException.getCause();
    return connected ? cause instanceof SocketTimeoutException : cause instanceof IOException;
  }

  /** Returns whether the peer has closed the stream, as it does when it refuses it or stops. */
  boolean wasClosedByPeer() {
    return reason.equals(CLOSED);
  }

  /** Returns whether the peer has answered, but in another key or another protocol. */
  boolean wasAnsweredUnreadably() {
    return !wasClosedByPeer() && apiException.getCause() instanceof MalformedMessageException;
  }

  /**
   * Translates the failure of a stream. An unknown exception, which a delegate has thrown, is
   * returned as it is.
   *
   * @param connected whether the connection was established
   * @param timeout the timeout to name if the failure is one
   */
  static Throwable of(Address to, Throwable e, boolean connected, Duration timeout) {
    var text = LogText.of(e);
    if (e instanceof MalformedMessageException malformed) {
      return unreadable(to, malformed);
    }
    if (e instanceof MemberlistException apiException) {
      return new StreamFailedException("failed: " + text, apiException, true);
    }
    if (e instanceof SocketTimeoutException) {
      var applied = e instanceof SystemTimeoutException system ? system.elapsed() : timeout;
      var reason = "timed out after " + LogText.of(applied);
      return new StreamFailedException(to, reason, "", e, connected);
    }
    if (e instanceof ConnectException
        && !connected) { // the message is localised, so it is not used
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

  /** Returns whether the peer has answered in a key that this node lacks. */
  static boolean isForUnknownKey(Throwable e) {
    return e instanceof StreamFailedException failure
        && failure.apiException.getCause() instanceof MalformedMessageException malformed
        && malformed.refusal() == CodecRefusal.NO_KEY_FITS;
  }

  private static StreamFailedException unreadable(Address to, MalformedMessageException e) {
    if (e.refusal() == CodecRefusal.END_OF_STREAM) {
      return closedWithoutResponse(to, e);
    }
    return e.reason() == Reason.DECRYPT
        ? new StreamFailedException(
            to, "could not decrypt the answer", ": " + e.getMessage(), e, true)
        : notMemberlist(to, String.valueOf(e.getMessage()), e);
  }

  private static StreamFailedException closedWithoutResponse(Address to, Throwable cause) {
    return new StreamFailedException(to, CLOSED, "", cause, true);
  }

  /** Creates the failure for a response that does not match the request. */
  static StreamFailedException notMemberlist(Address to, String detail, @Nullable Throwable cause) {
    var reason = "the answer is not memberlist's (is this the right port?)";
    return new StreamFailedException(to, reason, ": " + detail, cause, true);
  }

  /**
   * Creates the failure for advertising a loopback address, which the peer would take for its own.
   */
  public static StreamFailedException notReachable(Address to, String advertised, String remedy) {
    var reason = "this node announces " + advertised + ", where others cannot reach it; " + remedy;
    return new StreamFailedException(to, reason, "", null, true);
  }

  /** Creates the failure for an error response. */
  static StreamFailedException refused(String remoteText) {
    return new StreamFailedException(
        "refused: " + remoteText, new RemoteErrorException(remoteText), true);
  }

  /** Creates the failure for an exception of the merge delegate. */
  static StreamFailedException vetoed(Throwable e) {
    var text = LogText.of(e);
    var apiException = e instanceof VetoException veto ? veto : new VetoException(text);
    var by = apiException.vetoedBy() == null ? "" : " " + apiException.vetoedBy();
    return new StreamFailedException(
        "vetoed by MergeDelegate" + by + ": " + text, apiException, true);
  }
}
