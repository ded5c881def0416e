package io.memberlist.sample;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.autoconfigure.NodeTags;
import java.util.Comparator;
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

  /**
   * Who hears the browsers of this instance now.
   *
   * @param relays whether this instance relays the chat
   * @param others the other instances that relay it
   * @param deaf the other instances that do not
   */
  record Instance(String name, boolean relays, List<String> others, List<String> deaf) {}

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
    var byRelay =
        memberlist.members().stream()
            .filter(member -> !member.name().equals(own.name()))
            .filter(member -> Objects.equals(application(member), application(own)))
            .sorted(Comparator.comparing(Node::name))
            .collect(partitioningBy(ChatController::relays, mapping(Node::name, toList())));
    return new Instance(
        own.name(),
        relays(own),
        byRelay.getOrDefault(true, List.of()),
        byRelay.getOrDefault(false, List.of()));
  }

  private static boolean relays(Node member) {
    return member.tags().containsKey(TAG);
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
