package io.memberlist.sample;

import io.memberlist.Memberlist;
import org.springframework.core.env.Environment;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.stereotype.Controller;

/** The server side of {@code chat.html}. It needs no code to reach the other instances. */
@Controller
class ChatController {

  /** A chat message, with the instance that its author is connected to. */
  record Line(String instance, String text) {}

  /** The name of this instance, and whether its chat includes the other instances. */
  record Instance(String name, boolean relayed) {}

  private final Instance instance;

  ChatController(Memberlist memberlist, Environment environment) {
    instance =
        new Instance(
            memberlist.config().name(),
            environment.getProperty(ChatDefaults.ENABLED, Boolean.class, false));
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
