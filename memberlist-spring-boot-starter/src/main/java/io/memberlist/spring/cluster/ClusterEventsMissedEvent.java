package io.memberlist.spring.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.memberlist.channel.Gap;
import org.springframework.context.ApplicationEvent;

/**
 * Published when this instance may have missed cluster events of another member, or its own. It is
 * delivered in order with the sender's events, so a listener can reload whatever those events keep
 * up to date.
 *
 * <p>If this application can receive cluster events, {@link Gap.Cause#SENDER_FAILED} is reported
 * even for a failed member from which no event has arrived, because its first one may have been
 * lost. That applies to members that look like an application with the starter: they have the tag
 * {@code boot.app}, or tags with the same names as this instance. The failure of any other member
 * is reported only if some instance has received an event from it.
 */
public final class ClusterEventsMissedEvent extends ApplicationEvent {
  private static final long serialVersionUID = 1L;

  private final String sender;
  private final Gap.Cause cause;

  /** Creates an event. Applications need this only to test their listeners. */
  public ClusterEventsMissedEvent(Object source, String sender, Gap.Cause cause) {
    super(source);
    this.sender = sender;
    this.cause = cause;
  }

  @JsonIgnore
  @Override
  public Object getSource() {
    return super.getSource();
  }

  /**
   * Returns the name of the node whose events may be missing. After {@link Gap.Cause#RESTARTED},
   * which concerns all senders, it is the name of the local node.
   */
  public String getSender() {
    return sender;
  }

  /** Returns why events may be missing. */
  public Gap.Cause getCause() {
    return cause;
  }

  @Override
  public String toString() {
    return "ClusterEventsMissedEvent[sender=" + sender + ", cause=" + cause + "]";
  }
}
