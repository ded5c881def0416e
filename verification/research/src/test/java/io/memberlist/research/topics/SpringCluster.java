package io.memberlist.research.topics;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.DefaultEventListenerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerMethodProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.function.ThrowingConsumer;

/** Instances of a Spring Boot application in this process. */
final class SpringCluster {

  /** The number and this text have the size of the others' messages. */
  static final String TEXT = "x".repeat(Topic.MESSAGE_BYTES - Long.BYTES);

  private static final String LARGE_TEXT = "x".repeat(Topic.LARGE_BYTES - Long.BYTES);

  @ClusterEvent("price-changed")
  public record PriceChanged(long number, String text) {}

  /** Has the same text in a list of one element. */
  @ClusterEvent("prices-changed")
  public record PricesChanged(long number, List<String> texts) {}

  /** Has the same fields as a mutable bean. */
  @ClusterEvent("price-set")
  public static class PriceSet {
    public long number;
    public String text;
  }

  enum Shape {
    RECORD,
    LIST,
    BEAN
  }

  @EnableAutoConfiguration
  static class Listening {
    private volatile Subscribers subscribers;
    private volatile LongConsumer subscriber;
    private volatile boolean remote;

    void subscribe(Subscribers subscribers, boolean remote) {
      this.subscribers = subscribers;
      this.remote = remote;
      subscriber = subscribers.add();
    }

    @EventListener
    void changed(PriceChanged event) {
      receive(event.number(), event.text());
    }

    @EventListener
    void changed(PricesChanged event) {
      receive(event.number(), event.texts().size() == 1 ? event.texts().get(0) : "");
    }

    @EventListener
    void changed(PriceSet event) {
      receive(event.number, event.text);
    }

    @SuppressWarnings("ReferenceEquality") // Only identity tells a copy from the publisher's text.
    private void receive(long number, String text) {
      var sent = text.length() > TEXT.length() ? LARGE_TEXT : TEXT;
      if (!sent.equals(text)) {
        subscribers.fail("event " + number + " has lost its text");
      } else if (remote && text == sent) {
        subscribers.fail("event " + number + " was not serialized on its way to another instance");
      } else {
        subscriber.accept(number);
      }
    }
  }

  private SpringCluster() {}

  static Topic events(int members, Subscribers subscribers, Shape shape) {
    var instances = start(Listening.class, members);
    for (int i = 0; i < members; i++) {
      instances.get(i).getBean(Listening.class).subscribe(subscribers, i > 0);
    }
    var codecs = instances.get(0).getBeanProvider(ClusterEventCodec.class);
    var codec = codecs.orderedStream().findFirst().orElseThrow().name();
    if (!codec.equals("json")) {
      throw new IllegalStateException("the events would be written as " + codec + ", not as JSON");
    }
    var publisher = instances.get(0).getBean(ClusterEventPublisher.class);
    return switch (shape) {
      case RECORD -> topic(publisher::publish);
      case LIST -> number -> publisher.publish(new PricesChanged(number, List.of(TEXT)));
      case BEAN ->
          number -> {
            var event = new PriceSet();
            event.number = number;
            event.text = TEXT;
            publisher.publish(event);
          };
    };
  }

  /** Returns a topic that passes its events to the publisher. */
  static Topic topic(ThrowingConsumer<PriceChanged> publisher) {
    return new Topic() {
      @Override
      public void publish(long number) {
        publisher.accept(new PriceChanged(number, TEXT));
      }

      @Override
      public void publishLarge(long number) {
        publisher.accept(new PriceChanged(number, LARGE_TEXT));
      }
    };
  }

  /** Returns a context with the same listener, but without this library. */
  static ApplicationContext listenerAlone(Subscribers subscribers, boolean remote) {
    var context = new GenericApplicationContext();
    context.registerBean(EventListenerMethodProcessor.class);
    context.registerBean(DefaultEventListenerFactory.class);
    context.registerBean(Listening.class, Listening::new);
    context.refresh();
    context.getBean(Listening.class).subscribe(subscribers, remote);
    return context;
  }

  static List<ApplicationContext> start(Class<?> application, int members, String... properties) {
    var instances = new ArrayList<ApplicationContext>();
    for (int i = 0; i < members; i++) {
      instances.add(
          new SpringApplicationBuilder(application)
              .properties(properties)
              .properties(
                  "spring.main.banner-mode=off",
                  "spring.application.name=prices",
                  "memberlist.name=n" + i,
                  "memberlist.bind-addr=" + Contender.LOOPBACK,
                  "memberlist.bind-port=" + (Contender.FIRST_PORT + i),
                  "memberlist.join.seeds=" + Contender.SEED)
              .run());
    }
    for (var each : instances) {
      var node = each.getBean(Memberlist.class);
      Subscribers.await(() -> node.numMembers() == members, "the members");
    }
    return instances;
  }
}
