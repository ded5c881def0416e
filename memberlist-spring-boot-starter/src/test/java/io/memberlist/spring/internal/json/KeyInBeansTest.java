package io.memberlist.spring.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.discovery.MemberlistDiscoveryClient;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.internal.actuate.MemberlistEndpoint;
import io.memberlist.spring.internal.cache.CacheEvictions;
import io.memberlist.spring.internal.discovery.MemberlistReactiveDiscoveryClient;
import io.memberlist.spring.internal.discovery.MemberlistRegistration;
import io.memberlist.spring.internal.discovery.MemberlistServiceRegistry;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.test.AllFeatures;
import io.memberlist.spring.test.Mappers;
import io.memberlist.spring.test.TestApplication;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.util.ReflectionUtils;

/** No bean, and nothing that it returns, leads a mapper that reads private fields to the key. */
@Tag("boot")
@Tag("sockets")
class KeyInBeansTest {

  private static final List<Class<?>> BEANS =
      List.of(
          Memberlist.class,
          Config.class,
          NodeTags.class,
          MemberlistLifecycle.class,
          MemberlistEndpoint.class,
          KeyRotation.class,
          Ownership.class,
          MemberlistCoordinator.class,
          ClusterEventPublisher.class,
          ReactiveClusterEventPublisher.class,
          ClusterRequests.class,
          MemberlistDiscoveryClient.class,
          MemberlistReactiveDiscoveryClient.class,
          MemberlistRegistration.class,
          MemberlistServiceRegistry.class);

  private static final Map<String, Object> VALUES = new TreeMap<>();
  private static TestApplication plain;
  private static TestApplication complete;

  static class Heard {
    final List<ApplicationEvent> events = new CopyOnWriteArrayList<>();

    @EventListener
    void on(ApplicationEvent event) {
      if (event.getClass().getName().startsWith("io.memberlist.")) {
        events.add(event);
      }
    }
  }

  /** With all features, a mapper often fails before it gets far, so one application has none. */
  @BeforeAll
  static void start() {
    plain =
        TestApplication.startWithoutWeb(
            List.of(Heard.class),
            "spring.application.name=shop",
            "memberlist.secret-key=" + AllFeatures.KEY);
    complete = AllFeatures.start(Heard.class);
    BEANS.forEach(complete.context()::getBean);
    valuesOf(plain).forEach((name, value) -> VALUES.put("plain " + name, value));
    VALUES.putAll(valuesOf(complete));
    VALUES.put("source of CacheClearedEvent", complete.context().getBean(CacheEvictions.class));
    VALUES.put("Config.Builder", Config.lan().secretKey(Keyring.parseKey(AllFeatures.KEY)));
  }

  private static Map<String, Object> valuesOf(TestApplication application) {
    var context = application.context();
    var node = application.memberlist();
    var values = new TreeMap<String, Object>();
    for (var type : BEANS) {
      context.getBeanProvider(type).ifAvailable(bean -> addWithResults(type, bean, values));
    }
    values.put("Ownership.of", context.getBean(Ownership.class).of("search"));
    values.put("Ownership.shards", context.getBean(Ownership.class).shards("mail", 8));
    values.put("Memberlist.channel", node.channel("prices", (sender, message) -> {}));
    values.put("Keyring.snapshot", node.keyring().orElseThrow().snapshot());
    values.put("Keyring.handover", node.keyring().orElseThrow().handover());
    var events = context.getBean(Heard.class).events;
    await().until(() -> events.stream().anyMatch(NodeJoinedEvent.class::isInstance));
    events.forEach(event -> values.put(event.getClass().getSimpleName(), event));
    return values;
  }

  private static void addWithResults(Class<?> type, Object bean, Map<String, Object> values) {
    values.put(type.getSimpleName(), bean);
    for (var method : type.getMethods()) {
      if (method.getParameterCount() == 0 && method.getReturnType() != void.class) {
        values.put(
            type.getSimpleName() + "." + method.getName(),
            ReflectionUtils.invokeMethod(method, bean));
      }
    }
  }

  @AfterAll
  static void stop() {
    plain.close();
    complete.close();
  }

  @ParameterizedTest(name = "getters {0}, annotations {1}")
  @CsvSource({"PUBLIC_ONLY, true", "NONE, true", "PUBLIC_ONLY, false"})
  void noValueWritesTheKeyEvenBeforeItFails(Visibility getters, boolean annotations)
      throws ReflectiveOperationException {
    var mapper = Mappers.readingFields(getters, annotations);
    var leaks = new ArrayList<String>();
    for (var value : VALUES.entrySet()) {
      if (written(mapper, value.getValue()).contains(AllFeatures.KEY)) {
        leaks.add(value.getKey());
      }
    }

    assertThat(leaks).isEmpty();
    assertThat(written(mapper, new Careless())).as("a leak is noticed").contains(AllFeatures.KEY);
  }

  /** The mapper writes its key, and then fails at the cycle. */
  @SuppressWarnings("UnusedVariable")
  private static final class Careless {
    private final byte[] key = Keyring.parseKey(AllFeatures.KEY);
    private final Careless self = this;
  }

  private static String written(Object mapper, Object value) throws ReflectiveOperationException {
    var text = new StringWriter();
    try {
      mapper
          .getClass()
          .getMethod("writeValue", Writer.class, Object.class)
          .invoke(mapper, text, value);
    } catch (InvocationTargetException e) {
      // Most beans are no data, but a client gets what was written until the failure.
    }
    return text.toString();
  }
}
