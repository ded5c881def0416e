package example;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.event.MessageReceivedEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Publishes cluster events on request and prints what it hears. It also runs on released jars. */
@EnableAutoConfiguration
@RestController
public class EventApplication {

  @ClusterEvent("note")
  record Note(String text) {}

  private final Memberlist node;
  private final ClusterEventPublisher publisher;

  EventApplication(Memberlist node, ClusterEventPublisher publisher) {
    this.node = node;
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

  @EventListener
  void heard(Note note) {
    System.out.println("heard " + note.text());
  }

  @EventListener
  void strangeBytes(MessageReceivedEvent event) {
    System.out.println("heard strange bytes");
  }

  @GetMapping("/publish")
  void publish(@RequestParam("text") String text, @RequestParam("count") int count) {
    for (int i = 0; i < count; i++) {
      publisher.publish(new Note(text + " " + i));
    }
  }

  @GetMapping("/publish-to-application")
  void publishToApplication() {
    publisher.to("orders").publish(new Note("target"));
  }

  /** A request that is still running when the node has left and the web server drains. */
  @GetMapping("/publish-after-leave")
  void publishAfterLeave(@RequestParam("count") int count) throws InterruptedException {
    System.out.println("waiting for the leave");
    while (node.status() == Memberlist.Status.RUNNING) {
      Thread.sleep(10);
    }
    publish("draining", count);
  }
}
