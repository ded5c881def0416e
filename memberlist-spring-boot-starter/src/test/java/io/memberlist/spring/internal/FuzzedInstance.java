package io.memberlist.spring.internal;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import com.sun.management.ThreadMXBean;
import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.TestApplication;
import io.memberlist.transport.TransportFactory;
import java.lang.management.ManagementFactory;
import java.time.Month;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/**
 * An application that uses every feature, and whose channels can be given any bytes as the message
 * of another instance. It knows the features only by their properties and the names of their
 * channels, so a new message or a new channel is covered without a change here.
 */
final class FuzzedInstance implements AutoCloseable {

  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String PEER = "peer";

  private final Queue<Throwable> logged = new ConcurrentLinkedQueue<>();
  private final Logger ourLog = (Logger) LoggerFactory.getLogger("io.memberlist");
  private final TestApplication application;
  private final NavigableMap<String, Open> channels;
  private final Memberlist peer;

  /** What a handler leaves to a timer or to another thread fails only in the log. */
  private final AppenderBase<ILoggingEvent> errors =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          if (line.getLevel() == Level.ERROR
              && line.getThrowableProxy() instanceof ThrowableProxy e) {
            logged.add(e.getThrowable());
          }
        }
      };

  FuzzedInstance() {
    application =
        TestApplication.start(
            List.of(Channels.class, Features.class),
            TestApplication.UNRELATED.replaceAll(
                "org\\.springframework\\.cloud\\.(?!loadb)[^,]*,?", ""),
            "spring.application.name=shop",
            "memberlist.name=a",
            "memberlist.secret-key=" + KEY,
            "memberlist.encryption.rotation.enabled=true",
            "memberlist.cache-eviction.enabled=true",
            "memberlist.cache-eviction.caches=prices",
            "memberlist.websocket.enabled=true",
            "spring.cloud.bus.enabled=true",
            "spring.cloud.bus.refresh.enabled=false",
            "spring.cloud.bus.env.enabled=false",
            "spring.cloud.bus.shutdown.enabled=false",
            "spring.cloud.discovery.enabled=false",
            "spring.docker.compose.enabled=false");
    var caches = application.context().getBean(CacheManager.class);
    caches.getCache("prices").put(new Stock("a", 1), "so that keys of this type are read");
    channels = application.context().getBean(Channels.class).open;
    byte[] meta = application.memberlist().localNode().meta();
    var sameApplication =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return meta;
          }
        };
    var network = application.context().getBean(TransportFactory.class);
    var config = Config.lan().name(PEER).bindAddr("127.0.0.1").transportFactory(network);
    peer =
        Memberlist.of(
            config.keyring(Keyring.of(Keyring.parseKey(KEY))).delegate(sameApplication).build());
    channels.keySet().forEach(name -> peer.channel(name, ChannelHandler.NONE));
    peer.start();
    peer.join(List.of(application.seed()));
    await().until(() -> application.memberlist().numMembers() == 2);
    errors.start();
    ourLog.addAppender(errors);
  }

  /** Returns the open channels whose names begin with one of the prefixes, in their order. */
  List<String> channels(List<String> prefixes) {
    for (var prefix : prefixes) {
      assertThat(channels.keySet()).anyMatch(name -> name.startsWith(prefix));
    }
    return prefixes.stream()
        .flatMap(prefix -> channels.keySet().stream().filter(name -> name.startsWith(prefix)))
        .toList();
  }

  /** Calls a channel's handler on the channel's thread, and returns the bytes that it allocated. */
  long receive(String channel, byte[] message) throws Exception {
    var open = channels.get(channel);
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long allocated =
        CompletableFuture.supplyAsync(
                () -> {
                  long before = threads.getCurrentThreadAllocatedBytes();
                  open.handler.received(PEER, message);
                  return threads.getCurrentThreadAllocatedBytes() - before;
                },
                open.channel::execute)
            .get(50, SECONDS);
    var failure = logged.poll();
    if (failure != null) {
      throw new AssertionError("this or an earlier message has caused an error", failure);
    }
    return allocated;
  }

  @Override
  public void close() {
    ourLog.detachAppender(errors);
    peer.shutdown();
    application.close();
  }

  private record Open(Channel channel, ChannelHandler handler) {}

  /** Notes the channels that the features open. */
  static class Channels implements BeanPostProcessor {
    final NavigableMap<String, Open> open = new ConcurrentSkipListMap<>();

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (!(bean instanceof Memberlist)) {
        return bean;
      }
      var proxy = new ProxyFactory(bean);
      proxy.addAdvice(
          (MethodInterceptor)
              call -> {
                var result = call.proceed();
                var arguments = call.getArguments();
                if (result instanceof Channel channel
                    && arguments[1] instanceof ChannelHandler handler) {
                  open.put((String) arguments[0], new Open(channel, handler));
                }
                return result;
              });
      return proxy.getProxy();
    }
  }

  @ClusterEvent("placed")
  record Placed(String id, long count, Month due, List<String> items) {}

  @ClusterRequest("stock")
  record Stock(String item, int least) implements Question<List<Long>> {}

  @EnableCaching
  @EnableWebSocketMessageBroker
  static class Features implements WebSocketMessageBrokerConfigurer {

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/ws");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry registry) {
      registry.enableSimpleBroker("/topic", "/queue");
    }

    /** Jazzer reports any connection as a finding, and the virtual network has no threads. */
    @Bean
    TransportFactory network() {
      return new io.memberlist.transport.MockNetwork().factory();
    }

    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }

    @Bean
    Shop shop(Ownership ownership) {
      ownership.shards("tenants", 64);
      return new Shop();
    }
  }

  static class Shop {

    @EventListener
    public void placed(Placed event) {}

    @ClusterRequestHandler
    public List<Long> stock(Stock request) {
      return List.of((long) request.least());
    }

    @RunOnCoordinator(calledOnEveryInstance = true)
    public void report() {}
  }
}
