package io.memberlist.sample;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.autoconfigure.NodeTags;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.stereotype.Controller;

/** The server side of {@code chat.html}. It needs no code to reach the other instances. */
@Controller
class ChatController {

  /** A chat message, with the instance that its author is connected to. */
  record Line(String instance, String text) {}

  /** The name of this instance, and those of the others whose browsers it reaches now. */
  record Instance(String name, List<String> others) {}

  /** The tag by which an instance tells the others that it relays the chat. */
  private static final String TAG = "chat";

  private final Memberlist memberlist;

  ChatController(
      Memberlist memberlist,
      NodeTags tags,
      @Value("${memberlist.websocket.enabled}") boolean relayed) {
    this.memberlist = memberlist;
    if (relayed) {
      tags.put(TAG, "on"); // The node has not started yet, so it joins with this tag.
    }
  }

  @SubscribeMapping("/instance")
  Instance instance() {
    var own = memberlist.localNode();
    var others =
        memberlist.members().stream()
            .filter(member -> own.tags().containsKey(TAG) && member.tags().containsKey(TAG))
            .filter(member -> Objects.equals(application(member), application(own)))
            .map(Node::name)
            .filter(name -> !name.equals(own.name()));
    return new Instance(own.name(), others.sorted().toList());
  }

  private static @Nullable String application(Node member) {
    return member.tags().get("boot.app");
  }

  @MessageMapping("/chat")
  @SendTo("/topic/chat")
  @Nullable Line say(String text) {
    return text.isBlank() ? null : new Line(memberlist.config().name(), text);
  }
}
