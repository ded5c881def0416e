package io.memberlist.spring.internal.bus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.relay.Losses;
import io.memberlist.spring.internal.relay.RelayChannel;
import io.memberlist.spring.internal.status.FeatureStatus;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConstants;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Sends each Spring Cloud Bus event to all members on the same bus, as a broker would. That
 * includes the sender, which acknowledges and traces its own events when they come back. Each
 * receiver matches the destination itself.
 */
final class MemberlistBusBridge implements BusBridge, FeatureStatus, NodeUser, AutoCloseable {

  private static final Field ORIGIN =
      Objects.requireNonNull(
          ReflectionUtils.findField(RemoteApplicationEvent.class, "originService"));

  private final Memberlist node;
  private final String destination;
  private final BusCodec codec;
  private final BusConsumer consumer;
  private final ServiceMatcher matcher;
  private final Losses losses = new Losses("Bus");

  /** Is absent if no node can start, so that there are no other instances to tell. */
  private final Optional<RelayChannel> channel;

  /** Opens the channel. */
  MemberlistBusBridge(
      FeatureNode features,
      String destination,
      BusCodec codec,
      BusConsumer consumer,
      ServiceMatcher matcher) {
    node = features.node();
    this.destination = destination;
    this.codec = codec;
    this.consumer = consumer;
    this.matcher = matcher;
    channel =
        features
            .startable()
            .map(it ->
                new RelayChannel(it, channelOf(destination), _ -> true, losses, this::received));
  }

  /**
   * Returns the channel name for a bus destination. A custom destination is hashed, so that any
   * name gives a valid channel name.
   */
  static String channelOf(String destination) {
    return destination.equals(BusConstants.DESTINATION)
        ? "memberlist.bus"
        : "memberlist.bus." + UUID.nameUUIDFromBytes(destination.getBytes(UTF_8));
  }

  @Override
  public Map<String, String> settings() {
    return Map.of("spring.cloud.bus.destination", destination);
  }

  Losses losses() {
    return losses;
  }

  @Override
  public void send(RemoteApplicationEvent event) {
    var bytes = codec.encode(event);
    channel.ifPresent(open -> open.send(bytes, event.getClass().getSimpleName()));
  }

  private void received(String sender, byte[] bytes) throws IOException {
    var event = codec.decode(bytes);
    if (event.getOriginService() == null) {
      throw new IOException("the event has no origin");
    }
    boolean own = sender.equals(node.config().name());
    if (own && event instanceof UnknownRemoteApplicationEvent unknown) {
      throw new IOException(unknown.getTypeInfo() + " is not in a @RemoteApplicationEventScan");
    }
    if (!own && matcher.isFromSelf(event)) {
      // Two instances have the same bus ID. Make the origin unique, or the bus would mistake the
      // event for its own and drop or resend it.
      ReflectionUtils.makeAccessible(ORIGIN);
      ReflectionUtils.setField(ORIGIN, event, event.getOriginService() + "@" + sender);
    }
    consumer.accept(event);
  }

  @Override
  public void beforeDestruction(Duration timeout) {
    channel.ifPresent(RelayChannel::stopReceiving);
  }

  @Override
  public void close() {
    channel.ifPresent(RelayChannel::close);
  }

  /**
   * Lets a native image set the origin of an event, and read and write the bus's own events, for
   * which Spring Cloud Bus has no hints.
   */
  public static final class Hints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
      hints.reflection().registerField(ORIGIN);
      var scanner = new ClassPathScanningCandidateComponentProvider(false);
      scanner.setResourceLoader(new DefaultResourceLoader(classLoader));
      scanner.addIncludeFilter(new AssignableTypeFilter(RemoteApplicationEvent.class));
      var registrar = new BindingReflectionHintsRegistrar();
      for (var event :
          scanner.findCandidateComponents(RemoteApplicationEvent.class.getPackageName())) {
        var type =
            ClassUtils.resolveClassName(String.valueOf(event.getBeanClassName()), classLoader);
        registrar.registerReflectionHints(hints.reflection(), type);
        hints.resources().registerType(type); // The bus scans class files to find its events.
      }
    }
  }
}
