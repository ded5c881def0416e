package io.memberlist.research.topics;

import io.memberlist.research.topics.SpringCluster.PriceChanged;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * The work of cluster events, on another library's transport: the other members read JSON and pass
 * the event to a Spring listener, and the publisher's own listener gets the object.
 */
final class JsonEvents {

  private JsonEvents() {}

  static Topic topic(Subscribers subscribers, Topic.Sender sender) {
    var own = SpringCluster.listenerAlone(subscribers, false);
    var writer = writer();
    return SpringCluster.topic(event -> {
      sender.send(writer.writeValueAsBytes(event));
      own.publishEvent(event);
    });
  }

  static Topic.Receiver receiver(Subscribers subscribers) {
    var context = SpringCluster.listenerAlone(subscribers, true);
    var reader = reader();
    return (json, offset, length) ->
        context.publishEvent(reader.<PriceChanged>readValue(json, offset, length));
  }

  static ObjectWriter writer() {
    return new JsonMapper().writerFor(PriceChanged.class);
  }

  static ObjectReader reader() {
    return new JsonMapper().readerFor(PriceChanged.class);
  }
}
