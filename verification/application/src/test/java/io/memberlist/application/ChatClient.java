package io.memberlist.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Type;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.messaging.simp.stomp.StompFrameHandler;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.WebSocketHttpHeaders;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/** A user's browser on one instance, which has asked for both topics of the chat. */
final class ChatClient implements StompFrameHandler {

  private final String description;
  private final StompSession session;
  private final List<String> received = new CopyOnWriteArrayList<>();

  ChatClient(Instance instance, String user) {
    description = user + " on " + instance;
    var headers = new WebSocketHttpHeaders();
    headers.add("Cookie", instance.logIn(user));
    session =
        new WebSocketStompClient(new StandardWebSocketClient())
            .connectAsync(
                instance.uri("ws", "/chat"), headers, null, new StompSessionHandlerAdapter() {})
            .join();
    session.subscribe("/topic/staff", this);
    session.subscribe("/topic/all", this);
    // The simple broker sends no receipts, but an echo shows that it has the subscriptions.
    var own = "/topic/" + UUID.randomUUID();
    session.subscribe(own, this);
    session.send(own, "echo".getBytes(UTF_8));
    takeUpTo("echo");
  }

  void say(String text) {
    session.send("/topic/all", text.getBytes(UTF_8));
  }

  /** Waits for the message, and returns all that have come since the last call. */
  List<String> takeUpTo(String last) {
    Await.until(last + " for " + this, () -> received.contains(last));
    var taken = List.copyOf(received);
    received.clear();
    return taken;
  }

  void disconnect() {
    session.disconnect();
  }

  @Override
  public Type getPayloadType(StompHeaders headers) {
    return byte[].class;
  }

  @Override
  public void handleFrame(StompHeaders headers, Object payload) {
    received.add(new String((byte[]) payload, UTF_8));
  }

  @Override
  public String toString() {
    return description;
  }
}
