package io.memberlist.spring.internal.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.internal.ApplicationInstances;
import io.memberlist.spring.internal.config.KeyRequirement;
import io.memberlist.spring.internal.relay.Losses;
import io.memberlist.spring.internal.relay.RelayChannel;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.OrderedMessageChannelDecorator;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;

/** Repeats what the simple broker is given on the other instances of the application. */
public final class WebSocketRelay implements SmartInitializingSingleton, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final ApplicationContext context;
  private final String application;
  private final Losses losses = new Losses("WebSocket");
  private @Nullable RelayChannel channel;

  /** Creates a relay to the instances that have this application's name. */
  public WebSocketRelay(ApplicationContext context, String application) {
    this.context = context;
    this.application = application;
  }

  public Losses losses() {
    return losses;
  }

  @Override
  public void afterSingletonsInstantiated() {
    var brokers = context.getBeanProvider(AbstractBrokerMessageHandler.class).stream().toList();
    if (brokers.size() == 1 && brokers.get(0) instanceof SimpleBrokerMessageHandler simple) {
      connect(simple, context.getBean(Memberlist.class));
    } else {
      log.warn(
          "memberlist.websocket.enabled is true, but has no effect: {}",
          brokers.isEmpty()
              ? "the application has no STOMP broker; see @EnableWebSocketMessageBroker"
              : "the application's STOMP broker relay already connects its instances");
    }
  }

  private void connect(SimpleBrokerMessageHandler broker, Memberlist node) {
    var key = KeyRequirement.check(node, context.getEnvironment(), "write to WebSocket clients");
    var local = new LocalBroker(broker, context);
    // Without this, a pool of threads writes to each client in any order.
    broker.setPreservePublishOrder(true);
    // A member that announces no name gets the messages too, and decides for itself.
    var opened =
        new RelayChannel(
            node,
            "memberlist.websocket",
            member ->
                !member.name().equals(node.config().name())
                    && ApplicationInstances.mayRun(application, member),
            key,
            losses,
            new Incoming(local));
    channel = opened;

    // These interceptors come last, so nothing travels that the application's have rejected.
    var outgoing = new Outgoing(local, opened);
    ((InterceptableChannel) broker.getBrokerChannel()).addInterceptor(outgoing);
    var inbound = broker.getClientInboundChannel();
    ((InterceptableChannel) inbound).addInterceptor(outgoing);
    if (!OrderedMessageChannelDecorator.supportsOrderedMessages(inbound)) {
      ((InterceptableChannel) inbound).addInterceptor(new ClientOrder(local));
    }
  }

  @Override
  public void close() {
    if (channel != null) {
      channel.close();
    }
  }

  /** Runs on the sender's thread, before any executor can change the order. */
  private final class Outgoing implements ChannelInterceptor {
    private final LocalBroker local;
    private final RelayChannel others;

    Outgoing(LocalBroker local, RelayChannel others) {
      this.local = local;
      this.others = others;
    }

    @Override
    public Message<?> preSend(Message<?> message, MessageChannel source) {
      if (local.accepts(message) && !local.isForOneSession(message)) {
        var destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
        var subject = "a message to " + destination;
        if (!UTF_8.newEncoder().canEncode(subject)) {
          // It would arrive with a question mark, which may be the name of another user.
          losses.add(Losses.Reason.UNSENT, subject + " has half a character in its destination");
        } else if (message.getPayload() instanceof byte[] payload) {
          others.send(BrokerMessage.encode(application, message, payload), subject);
        } else {
          losses.add(
              Losses.Reason.UNSENT, subject + " has no bytes as payload; use convertAndSend");
        }
      }
      return message;
    }
  }

  private final class Incoming implements RelayChannel.Receiver {
    private final LocalBroker local;

    Incoming(LocalBroker local) {
      this.local = local;
    }

    @Override
    public void received(String sender, byte[] bytes) throws IOException {
      var message = BrokerMessage.decode(application, bytes);
      if (message != null) {
        local.deliver(message);
      }
    }

    @Override
    public boolean isExpected(Node member) {
      return ApplicationInstances.isNamed(member);
    }
  }
}
