package io.memberlist.sample;

import io.memberlist.spring.cluster.ClusterEventPublisher;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** An HTTP endpoint that publishes cluster events. */
@RestController
@ConditionalOnBooleanProperty(name = "memberlist.cluster-events.enabled", matchIfMissing = true)
class EventController {

  private final ClusterEventPublisher publisher;

  EventController(ClusterEventPublisher publisher) {
    this.publisher = publisher;
  }

  /** Publishes the text to all members, including this one, without waiting for delivery. */
  @PostMapping("/events")
  Map<String, String> publish(@RequestBody String text) {
    return Map.of("id", publisher.publish(new Note(text)));
  }

  /** Responds with 413 when the event is too large. */
  @ExceptionHandler
  ResponseEntity<Map<String, String>> refused(IllegalArgumentException e) {
    return ResponseEntity.status(HttpStatus.CONTENT_TOO_LARGE)
        .body(Map.of("error", String.valueOf(e.getMessage())));
  }
}
