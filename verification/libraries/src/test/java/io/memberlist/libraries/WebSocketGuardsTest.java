package io.memberlist.libraries;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.cluster.LocalClients;
import java.io.IOException;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.messaging.MessageDeliveryException;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.MimeTypeUtils;
import org.springframework.web.socket.WebSocketHttpHeaders;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/**
 * A client gets what it would get with one instance and no relay. Each case runs with the relay
 * off, on the sender's instance and on another one.
 */
@Tag("boot")
class WebSocketGuardsTest {

  private static final List<Application> applications = new ArrayList<>();
  private static final List<Way> ways = new ArrayList<>();
  private static URLClassLoader page;

  /** Bob sends, from the instance whose template is used. Ann has a tab there as well. */
  private record Way(String name, Application sender, Map<String, Client> clients) {

    static Way of(String name, Application sender, Application receiver) throws Exception {
      var clients = new LinkedHashMap<String, Client>();
      clients.put("bob", new Client(sender, "bob"));
      clients.put("ann near", new Client(sender, "ann").subscribe("/user/queue/mail", null));
      for (var tab : List.of("ann", "ann again")) {
        clients.put(tab, new Client(receiver, "ann").subscribe("/user/queue/mail", null));
      }
      clients.put(
          "guest",
          new Client(receiver, null)
              .subscribe("/user/queue/mail", null)
              .subscribe("/topic/news", null)
              .subscribe("/user/room/chat", null));
      clients.put(
          "staff",
          new Client(receiver, "staff")
              .subscribe("/topic/staff", null)
              .subscribe("/topic/rooms", null)
              .subscribe("/topic/tenants", "headers.tenant == 7"));
      return new Way(name, sender, clients);
    }

    SimpMessagingTemplate template() {
      return sender.context().getBean(SimpMessagingTemplate.class);
    }

    void bobSends(String destination, String... texts) {
      for (var text : texts) {
        clients.get("bob").session.send(destination, text.getBytes(ISO_8859_1));
      }
    }

    /** Bob's last message is behind all that he and the template have sent. */
    Map<String, List<String>> received() throws InterruptedException {
      bobSends("/topic/end", "end");
      var received = new LinkedHashMap<String, List<String>>();
      for (var client : clients.entrySet()) {
        received.put(client.getKey(), client.getValue().untilEnd());
      }
      received.values().removeIf(List::isEmpty);
      return received;
    }
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    compilePresence(folder);
    page = new URLClassLoader(new URL[] {folder.toUri().toURL()});

    var off = start("memberlist.websocket.enabled=false", "chat.threads=1");
    var first = start("memberlist.websocket.enabled=true", "chat.threads=4");
    var second = start("memberlist.websocket.enabled=true", "chat.threads=4");
    second.memberlist().join(List.of(first.seed()));
    await().atMost(Duration.ofSeconds(60)).until(() -> first.memberlist().numMembers() == 2);
    applications.addAll(List.of(off, first, second));
    ways.add(Way.of("relay off", off, off));
    ways.add(Way.of("same instance", first, first));
    ways.add(Way.of("other instance", first, second));
  }

  /** Compiles the class {@code Presence} as the manual prints it. */
  private static void compilePresence(Path folder) throws IOException {
    var recipe =
        Stream.of(
                Files.readString(Path.of("../../docs/reference/websocket.md")).split("```(java)?"))
            .filter(block -> block.contains("class Presence"))
            .findFirst()
            .orElseThrow();
    var imports =
        """
        import org.springframework.beans.factory.annotation.*;
        import org.springframework.stereotype.*;
        """;
    var source = Files.writeString(folder.resolve("Presence.java"), imports + recipe).toString();
    var javac = ToolProvider.getSystemJavaCompiler();
    assertThat(javac.run(null, null, null, "-parameters", "-proc:none", source)).isZero();
  }

  private static Application start(String relay, String threads) {
    var original = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(page);
    try {
      return Application.startWithWeb(
          "spring.main.sources=" + GuardedChat.class.getName() + ",Presence",
          relay,
          threads,
          "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
          "memberlist.requests.timeout=60s",
          "spring.cloud.discovery.enabled=false",
          "management.endpoints.web.exposure.include=health",
          "server.shutdown=immediate");
    } finally {
      Thread.currentThread().setContextClassLoader(original);
    }
  }

  @AfterAll
  static void stop() throws Exception {
    applications.forEach(Application::close);
    page.close();
  }

  private static void assertAlikeAllWays(Consumer<Way> action, Map<String, List<String>> expected)
      throws Exception {
    action.accept(ways.get(0));
    assertThat(ways.get(0).received()).as("relay off").isEqualTo(expected);
    for (var way : ways.subList(1, 3)) {
      action.accept(way);
      assertThat(receivedWithRelay(way)).as(way.name).isEqualTo(expected);
    }
  }

  /** The clients of both ways share the first instance, so the other way's hear it as well. */
  private static Map<String, List<String>> receivedWithRelay(Way way) throws InterruptedException {
    var received = way.received();
    for (var client : ways.get(way.equals(ways.get(1)) ? 2 : 1).clients.values()) {
      client.untilEnd();
    }
    return received;
  }

  private static MessageHeaders with(String name, Object value) {
    var headers = SimpMessageHeaderAccessor.create();
    headers.setHeader(name, value);
    headers.setLeaveMutable(true);
    return headers.getMessageHeaders();
  }

  private static Map<String, List<String>> guestGets(String... texts) {
    return Map.of("guest", List.of(texts));
  }

  @Test
  void inboundInterceptorsDropAndChangeMessages() throws Exception {
    for (var hook : List.of("in.preSend", "in.beforeHandle")) {
      assertAlikeAllWays(
          way -> way.bobSends("/topic/news", "drop " + hook, "mask " + hook, "hello"),
          guestGets("****", "hello"));
    }
    assertAlikeAllWays(
        way -> way.bobSends("/topic/news", "throw in.beforeHandle", "move in.beforeHandle"),
        Map.of("staff", List.of("move in.beforeHandle")));
    var masked = List.of("****");
    assertAlikeAllWays(
        way -> way.bobSends("/user/ann/queue/mail", "drop in.beforeHandle", "mask in.beforeHandle"),
        Map.of("ann near", masked, "ann", masked, "ann again", masked));
  }

  @Test
  void brokerAndOutboundInterceptorsDropAndChangeMessagesAndStopNoClient() throws Exception {
    for (var hook :
        List.of("broker.preSend", "broker.beforeHandle", "out.preSend", "out.beforeHandle")) {
      assertAlikeAllWays(
          way -> {
            for (var text : List.of("drop " + hook, "mask " + hook, "rebuild " + hook, "hello")) {
              try {
                way.template().convertAndSend("/topic/news", text);
              } catch (MessageDeliveryException e) {
                assertThat(text).isEqualTo("drop broker.preSend");
              }
            }
          },
          guestGets("****", "rebuild " + hook, "hello"));
    }
  }

  @Test
  void aBurstOfAClientKeepsItsOrder() throws Exception {
    var texts = IntStream.range(0, 100).mapToObj(String::valueOf).toArray(String[]::new);
    assertAlikeAllWays(way -> way.bobSends("/topic/news", texts), guestGets(texts));
  }

  @Test
  void filtersAndSelectorsSeeTheHeadersOfTheApplication() throws Exception {
    assertAlikeAllWays(
        way -> {
          for (var topic : List.of("/topic/news", "/topic/rooms")) {
            way.template().convertAndSend(topic, (Object) "pay", with("roles", Set.of("staff")));
          }
          way.template().convertAndSendToUser("ann", "/queue/mail", "x", with("roles", Set.of()));
          way.template().convertAndSend("/topic/tenants", (Object) "seven", with("tenant", 7));
          way.template().convertAndSend("/topic/tenants", (Object) "text", with("tenant", "7"));
        },
        Map.of("staff", List.of("pay", "seven")));
  }

  @Test
  void aMessageWithAHeaderThatCannotTravelIsRefusedAndReachesNobody() throws Exception {
    var way = ways.get(2);
    var roles = Set.of(Thread.State.NEW);

    assertThatThrownBy(() ->
            way.template().convertAndSend("/topic/news", (Object) "pay", with("roles", roles)))
        .isInstanceOf(MessageDeliveryException.class)
        .hasMessageContaining("header 'roles'");
    assertThatThrownBy(() ->
            way.template().convertAndSendToUser("ann", "/queue/mail", "hi", with("odd", this)))
        .hasMessageContaining("header 'odd'");

    assertThat(receivedWithRelay(way)).isEmpty();
  }

  @Test
  void springSecurityKeepsATopicToItsRole() throws Exception {
    assertAlikeAllWays(
        way -> {
          way.clients.get("guest").session.subscribe("/topic/staff", way.clients.get("guest"));
          way.bobSends("/topic/staff", "forged");
          way.template().convertAndSend("/topic/staff", "real");
        },
        Map.of("staff", List.of("real")));
  }

  @Test
  void aMessageForOneSessionReachesOnlyThat() throws Exception {
    for (var tab : List.of("ann", "ann near", "guest")) {
      assertAlikeAllWays(
          way -> {
            var id = way.clients.get(tab).id;
            var headers = with(SimpMessageHeaderAccessor.SESSION_ID_HEADER, id);
            var user = tab.equals("guest") ? id : "ann";
            way.template().convertAndSendToUser(user, "/queue/mail", "yours", headers);
          },
          Map.of(tab, List.of("yours")));
    }
  }

  @Test
  void aMessageForOneUserReachesAllTheirSessions() throws Exception {
    var both = List.of("template", "client");
    assertAlikeAllWays(
        way -> {
          way.template().convertAndSendToUser("ann", "/queue/mail", "template");
          way.bobSends("/user/ann/queue/mail", "client");
        },
        Map.of("ann near", both, "ann", both, "ann again", both));
  }

  @Test
  void aBrokerWithTheUserPrefixServesSuchADestinationOnce() throws Exception {
    assertAlikeAllWays(
        way -> way.template().convertAndSendToUser("room", "/chat", "hi"), guestGets("hi"));
  }

  @Test
  void aBinaryPayloadKeepsEveryByte() throws Exception {
    var bytes = new byte[256];
    IntStream.range(0, 256).forEach(i -> bytes[i] = (byte) i);
    var binary = MimeTypeUtils.APPLICATION_OCTET_STREAM;
    assertAlikeAllWays(
        way ->
            way.template()
                .convertAndSend("/topic/news", bytes, with(MessageHeaders.CONTENT_TYPE, binary)),
        guestGets(new String(bytes, ISO_8859_1)));
  }

  @Test
  void aMessageForLocalClientsStaysOnItsInstance() throws Exception {
    var way = ways.get(2);
    way.template().convertAndSend("/topic/news", (Object) "here", LocalClients.only());
    way.template().convertAndSendToUser("ann", "/queue/mail", "here", LocalClients.only());
    way.template()
        .convertAndSendToUser("ann", "/queue/mail", "map", Map.of(LocalClients.HEADER, true));

    assertThat(receivedWithRelay(way)).isEqualTo(Map.of("ann near", List.of("here", "map")));
  }

  @Test
  void theRecipeTellsWhoIsOnlineOnAllInstances() throws Exception {
    var presence = applications.get(2).context().getBean(page.loadClass("Presence"));

    Set<String> online = ReflectionTestUtils.invokeMethod(presence, "online");

    // Bob is connected only to the other instance.
    assertThat(online).containsExactlyInAnyOrder("ann", "bob", "staff");
  }

  private static final class Client extends StompSessionHandlerAdapter {
    final BlockingQueue<String> texts = new LinkedBlockingQueue<>();
    final GuardedChat chat;
    final StompSession session;
    String id;

    Client(Application application, String user) throws Exception {
      chat = application.context().getBean(GuardedChat.class);
      var port = application.context().getEnvironment().getProperty("local.server.port");
      var headers = new StompHeaders();
      if (user != null) {
        headers.setLogin(user);
      }
      session =
          new WebSocketStompClient(new StandardWebSocketClient())
              .connectAsync(
                  "ws://127.0.0.1:" + port + "/ws", new WebSocketHttpHeaders(), headers, this)
              .get(60, SECONDS);
      subscribe("/topic/end", null);
    }

    Client subscribe(String destination, String selector) throws InterruptedException {
      var headers = new StompHeaders();
      headers.setDestination(destination);
      if (selector != null) {
        headers.set("selector", selector);
      }
      session.subscribe(headers, this);
      id = chat.awaitSubscription();
      return this;
    }

    List<String> untilEnd() throws InterruptedException {
      var received = new ArrayList<String>();
      for (var text = texts.poll(60, SECONDS);
          !"end".equals(text);
          text = texts.poll(60, SECONDS)) {
        assertThat(text).as("the message after %s", received).isNotNull();
        received.add(text);
      }
      return received;
    }

    @Override
    public Type getPayloadType(StompHeaders headers) {
      return byte[].class;
    }

    @Override
    public void handleFrame(StompHeaders headers, Object payload) {
      texts.add(new String((byte[]) payload, ISO_8859_1));
    }
  }
}
