package io.memberlist.spring.internal.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.messaging.simp.SimpMessageHeaderAccessor.ORIGINAL_DESTINATION;
import static org.springframework.messaging.support.NativeMessageHeaderAccessor.getFirstNativeHeader;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.spring.cluster.LocalClients;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.relay.Losses;
import io.memberlist.spring.internal.relay.RelayChannel;
import io.memberlist.spring.internal.status.FeatureStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;

/** Relays the simple broker's messages to the other instances of the application. */
public final class WebSocketRelay
    implements SmartInitializingSingleton, FeatureStatus, NodeUser, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final String CHANNEL = "memberlist.websocket";
  private static final String NO_EFFECT =
      "memberlist.websocket.enabled is true, but has no effect: {}";

  private final ConfigurableApplicationContext context;
  private final String application;
  private final Losses losses = new Losses("WebSocket");
  private @Nullable RelayChannel channel;
  private @Nullable Channel discarding;

  /** Creates a relay to the instances that have this application's name. */
  public WebSocketRelay(ConfigurableApplicationContext context, String application) {
    this.context = context;
    this.application = application;
  }

  Losses losses() {
    return losses;
  }

  @Override
  public void afterSingletonsInstantiated() {
    var brokers = context.getBeanProvider(AbstractBrokerMessageHandler.class).stream().toList();
    if (brokers.size() == 1 && brokers.getFirst() instanceof SimpleBrokerMessageHandler simple) {
      FeatureNode.startableIn(context).ifPresent(node -> connect(simple, node));
    } else if (brokers.isEmpty()) {
      discardMessages();
    } else {
      log.warn(NO_EFFECT, "the application's STOMP broker relay already connects its instances");
    }
  }

  /**
   * Accepts and discards relayed messages on an instance without a broker, such as a worker that
   * shares the web instances' settings. If it refused them, the sender could count them as lost.
   */
  private void discardMessages() {
    FeatureNode.startableIn(context)
        .ifPresent(node -> discarding = node.channel(CHANNEL, ChannelHandler.NONE));
    boolean servesPlainWebSockets = context.containsBean("webSocketHandlerMapping");
    log.atLevel(servesPlainWebSockets ? Level.WARN : Level.INFO)
        .log(NO_EFFECT, "the application has no STOMP broker; see @EnableWebSocketMessageBroker");
  }

  private void connect(SimpleBrokerMessageHandler broker, Memberlist node) {
    Identity.ifIn(context).ifPresent(each -> each.requireInstances("the WebSocket relay", node));
    var local = new LocalBroker(broker, context);
    PublishOrder.preserve(broker);
    // Members that announce no application name also get the messages, and filter them.
    var opened =
        new RelayChannel(
            node,
            CHANNEL,
            member ->
                !member.name().equals(node.config().name())
                    && ApplicationInstances.mayRun(application, member),
            losses,
            new Incoming(local));
    channel = opened;

    var outgoing = new Outgoing(local, opened, new ApplicationHeaders(broker));
    Handling.ofBrokerChannel(broker, local, outgoing::fromApplication);
    Handling.ofInboundChannel(broker, local, outgoing::fromClient);
  }

  @Override
  public Map<String, String> settings() {
    return Map.of("memberlist.websocket.enabled", "true");
  }

  @Override
  public void beforeDestruction(Duration timeout) {
    if (channel != null) {
      channel.stopReceiving();
    }
  }

  @Override
  public void close() {
    if (channel != null) {
      channel.close();
    }
    if (discarding != null) {
      discarding.close();
    }
  }

  /** Relays and locally delivers the messages that have passed the application's interceptors. */
  private final class Outgoing {
    private final LocalBroker local;
    private final RelayChannel others;
    private final ApplicationHeaders ownHeaders;

    Outgoing(LocalBroker local, RelayChannel others, ApplicationHeaders ownHeaders) {
      this.local = local;
      this.others = others;
      this.ownHeaders = ownHeaders;
    }

    void fromApplication(Message<?> message, MessageHandler handler) {
      var headers = message.getHeaders();
      // Spring marks each copy that it has made for one of a user's sessions with this header.
      boolean resolved = getFirstNativeHeader(ORIGINAL_DESTINATION, headers) != null;
      // Check native headers too, where SimpMessagingTemplate puts the entries of a plain map.
      boolean localOnly =
          "true".equals(String.valueOf(headers.get(LocalClients.HEADER)))
              || "true".equals(getFirstNativeHeader(LocalClients.HEADER, headers));
      deliver(message, handler, !resolved && !localOnly);
    }

    void fromClient(Message<?> message, MessageHandler handler) {
      deliver(message, handler, true);
    }

    private void deliver(Message<?> message, MessageHandler handler, boolean travels) {
      var recipient = local.recipient(message, handler);
      if (recipient != null && travels) {
        send(message, recipient);
      }
      if (recipient == null || recipient.session() == null) {
        handler.handleMessage(message);
      }
    }

    private void send(Message<?> message, Recipient recipient) {
      var destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
      var subject = "a message to " + destination;
      if (!UTF_8.newEncoder().canEncode(subject)) {
        // An unpaired surrogate would arrive as '?', so the destination might name another user.
        losses.add(Losses.Reason.UNSENT, subject + " has half a character in its destination");
      } else if (message.getPayload() instanceof byte[] payload) {
        var own = ownHeaders.of(message.getHeaders());
        others.send(BrokerMessage.encode(application, message, payload, own, recipient), subject);
      } else {
        losses.add(Losses.Reason.UNSENT, subject + " has no bytes as payload; use convertAndSend");
      }
    }
  }

  private final class Incoming implements RelayChannel.Receiver {
    private final LocalBroker local;

    Incoming(LocalBroker local) {
      this.local = local;
    }

    @Override
    public void received(String sender, byte[] bytes) throws IOException {
      var read = BrokerMessage.decode(application, bytes);
      if (read != null) {
        local.deliver(read.message(), read.recipient());
      }
    }

    /**
     * Returns whether the member announces an application name and a web port. Without a port, it
     * has no WebSocket clients that could miss a message.
     */
    @Override
    public boolean isExpected(Node member) {
      return ApplicationInstances.isNamed(member) && member.tags().containsKey(ServiceTags.PORT);
    }
  }
}
