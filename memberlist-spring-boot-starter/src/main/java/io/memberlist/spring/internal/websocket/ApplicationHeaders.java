package io.memberlist.spring.internal.websocket;

import static org.springframework.messaging.core.AbstractMessageSendingTemplate.CONVERSION_HINT_HEADER;
import static org.springframework.messaging.handler.DestinationPatternsMessageCondition.LOOKUP_DESTINATION_HEADER;
import static org.springframework.messaging.handler.annotation.support.DestinationVariableMethodArgumentResolver.DESTINATION_TEMPLATE_VARIABLES_HEADER;

import io.memberlist.UntrustedText;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.support.NativeMessageHeaderAccessor;

/** Selects a message's application-defined headers that can be sent to other instances. */
final class ApplicationHeaders {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** Limits the header names that are warned about, in case an application generates them. */
  private static final int MAX_WARNINGS = 100;

  private static final Pattern SPRING_PREFIX = Pattern.compile("(simp|stomp)[A-Z]");

  private static final Set<String> SPRING_NAMES =
      Set.of(
          MessageHeaders.ID,
          MessageHeaders.TIMESTAMP,
          MessageHeaders.CONTENT_TYPE,
          MessageHeaders.REPLY_CHANNEL,
          MessageHeaders.ERROR_CHANNEL,
          NativeMessageHeaderAccessor.NATIVE_HEADERS,
          CONVERSION_HINT_HEADER,
          LOOKUP_DESTINATION_HEADER,
          DESTINATION_TEMPLATE_VARIABLES_HEADER);

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  static boolean isSprings(String name) {
    return SPRING_NAMES.contains(name) || SPRING_PREFIX.matcher(name).lookingAt();
  }

  Map<String, Object> of(MessageHeaders headers) {
    var plain = new TreeMap<String, Object>();
    headers.forEach(
        (name, value) -> {
          if (value == null || isSprings(name)) {
            return;
          }
          if (PlainValues.isPlain(value)) {
            plain.put(name, value);
          } else if (warned.size() < MAX_WARNINGS && warned.add(name)) {
            log.warn(
                "WebSocket relay: the header '{}' does not travel, because its value, a {}, is not"
                    + " plain. Interceptors and selectors on other instances see the message"
                    + " without it. Use a string, number, boolean, UUID or java.time value, or a"
                    + " list, set or map of them",
                UntrustedText.escape(name),
                value.getClass().getName());
          }
        });
    return plain;
  }
}
