package io.memberlist.spring.cluster;

import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;

/**
 * Keeps a STOMP message on the instance that sends it. Use it in code that runs on every instance,
 * such as a listener of cluster events, where each client would otherwise get one copy per
 * instance:
 *
 * <pre>{@code
 * template.convertAndSend("/topic/clock", now, LocalClients.only());
 * }</pre>
 */
public final class LocalClients {

  /** The header that keeps a message local if it is {@code true}. Clients cannot set it. */
  public static final String HEADER = "memberlistLocal";

  private LocalClients() {}

  /** Returns headers that keep a message local. They are mutable, so get new ones for each send. */
  public static MessageHeaders only() {
    var headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
    headers.setHeader(HEADER, true);
    headers.setLeaveMutable(true);
    return headers.getMessageHeaders();
  }
}
