package example;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.event.NodeJoinedEvent;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Publishes cluster events on request, and prints its port and who joins. */
@EnableAutoConfiguration
@RestController
public class EventApplication {

  @ClusterEvent("note")
  record Note(String text) {}

  private final ClusterEventPublisher publisher;

  EventApplication(ClusterEventPublisher publisher) {
    this.publisher = publisher;
  }

  public static void main(String[] arguments) {
    SpringApplication.run(EventApplication.class, arguments);
  }

  @EventListener
  void ready(ApplicationReadyEvent event) {
    var port = event.getApplicationContext().getEnvironment().getProperty("local.server.port");
    System.out.println("ready " + port);
  }

  @EventListener
  void joined(NodeJoinedEvent event) {
    System.out.println("joined " + event.getNode().name());
  }

  @GetMapping("/publish")
  void publish(@RequestParam("text") String text, @RequestParam("count") int count) {
    for (int i = 0; i < count; i++) {
      publisher.publish(new Note(text + " " + i));
    }
  }
}
