package io.memberlist.sample;

import io.memberlist.Memberlist;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.stereotype.Controller;

/** The server side of {@code chat.html}. It needs no code to reach the other instances. */
@Controller
class ChatController {

  /** A chat message, with the instance that its author is connected to. */
  record Line(String instance, String text) {}

  /** The name of this instance. */
  record Instance(String name) {}

  private final Instance instance;

  ChatController(Memberlist memberlist) {
    instance = new Instance(memberlist.config().name());
  }

  @SubscribeMapping("/instance")
  Instance instance() {
    return instance;
  }

  @MessageMapping("/chat")
  @SendTo("/topic/chat")
  Line say(String text) {
    return new Line(instance.name(), text);
  }
}
