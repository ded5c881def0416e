package io.memberlist.twins;

import static io.memberlist.twins.CacheTwinsTest.caching;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.twins.runner.Gauges;
import io.memberlist.twins.runner.Library;
import io.memberlist.twins.runner.Program;
import io.memberlist.twins.runner.Trio;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingSupplier;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/**
 * What users call costs no more than in proportion to its size, and what they empty gives its
 * memory back. Each row runs on three instances, at a size and at ten times that size.
 */
@Tag("long")
@SuppressWarnings("NonApiType")
class GrowthTest {

  private static final long MB = 1_000_000;
  private static final Program<?> LISTENING = Program.of(Listening.class).with(Library.JDBC);

  private static Program<?> running;
  private static Trio instances;

  /**
   * An operation, which leaves nothing behind that the application has asked for.
   *
   * @param most the bytes that all instances together may allocate for each unit of the size
   * @param kept the bytes that they may keep after ten times the work, beyond those after once. An
   *     instance remembers its latest evictions and runs, up to a bound
   */
  record Row(
      String name,
      Program<?> program,
      int size,
      long most,
      long kept,
      ObjIntConsumer<Trio> operation) {
    @Override
    public String toString() {
      return name;
    }
  }

  @ClusterEvent("rows-imported")
  public static class Imported {
    public List<Change> list;
    public Change[] array;
    public Map<String, Change> map;
    public HashSet<Change> set;
    public HashSet<Map<String, String>> maps;
  }

  record Address(String street) {}

  record Change(long id, Object value) {}

  @ClusterEvent("growth-paid")
  record Paid(long order) {}

  static class Listening {
    final AtomicInteger heard = new AtomicInteger();

    @EventListener({Imported.class, Paid.class})
    void heard() {
      heard.incrementAndGet();
    }
  }

  @EnableCaching
  static class Caching {}

  static class Exports {
    @Autowired MemberlistCoordinator coordinator;
    final AtomicInteger names = new AtomicInteger();
  }

  @EnableWebSocketMessageBroker
  static class Chat implements WebSocketMessageBrokerConfigurer {
    @Override
    public void registerStompEndpoints(StompEndpointRegistry endpoints) {
      endpoints.addEndpoint("/chat");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
      broker.enableSimpleBroker("/topic");
    }
  }

  static Stream<Row> rows() {
    var caches = caching(Caching.class);
    var chat = Program.of(Chat.class).with(Library.MVC).set("memberlist.websocket.enabled=true");
    return Stream.of(
        event("a list", (it, n) -> it.list = fill(new ArrayList<>(), n, GrowthTest::change)),
        event(
            "an array",
            (it, n) ->
                it.array = fill(new ArrayList<>(), n, GrowthTest::change).toArray(Change[]::new)),
        event(
            "a map",
            (it, n) -> {
              it.map = new HashMap<>();
              times(n, i -> it.map.put("k" + i, change(i)));
            }),
        event("a set", (it, n) -> it.set = fill(new LinkedHashSet<>(), n, GrowthTest::change)),
        event(
            "a set of maps",
            (it, n) ->
                it.maps =
                    fill(new LinkedHashSet<>(), n, i -> Map.of("sku", "s" + i, "colour", "red"))),
        new Row("events", LISTENING, 500, 12_000, MB, (trio, n) -> publish(trio, n, Paid::new)),
        new Row(
            "put",
            caches,
            500,
            18_000,
            3 * MB,
            (trio, n) -> change(trio, "prices", n, (cache, i) -> cache.put(i, "new"))),
        new Row(
            "evict",
            caches,
            500,
            10_000,
            3 * MB,
            (trio, n) -> change(trio, "prices", n, Cache::evict)),
        new Row(
            "caches",
            caches,
            2,
            25 * MB,
            8 * MB,
            (trio, n) ->
                times(n, i -> trio.run(() -> change(trio, "tenant-" + i, 2_500, Cache::evict)))),
        new Row(
            "names of runOnce",
            Program.of(Exports.class),
            20,
            250_000,
            3 * MB,
            GrowthTest::runOnce),
        new Row(
            "relayed messages",
            chat,
            300,
            30_000,
            MB,
            (trio, n) ->
                times(
                    n,
                    _ ->
                        trio.first(SimpMessagingTemplate.class)
                            .convertAndSend("/topic/all", "hello"))),
        new Row("subscriptions", chat, 50, 200_000, MB, GrowthTest::subscribe));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void tenTimesTheWorkCostsAtMostTwelveTimesAsMuch(Row row) {
    var trio = trioOf(row.program);
    IntFunction<Long> cost =
        size -> Gauges.allocated(() -> trio.run(() -> row.operation.accept(trio, size)));
    var unused = cost.apply(row.size); // creates what a feature needs
    long once = cost.apply(row.size);
    long kept = Gauges.retained();

    long tenTimes = cost.apply(10 * row.size);

    assertThat(tenTimes).as("the bytes that are allocated").isLessThan(12 * once);
    assertThat(tenTimes / (10L * row.size)).as("those for each unit").isLessThan(row.most);
    assertThat(Gauges.retained() - kept).as("the bytes that stay").isLessThan(row.kept);
  }

  /** Successive rows of one program share its instances, because a start takes seconds. */
  private static Trio trioOf(Program<?> program) {
    if (!program.equals(running)) {
      stop();
      instances = new Trio(program);
      running = program;
    }
    return instances;
  }

  @AfterAll
  static void stop() {
    if (running != null) {
      running = null;
      instances.close();
      instances = null;
    }
  }

  @Test
  void lookingAMemberUpCostsTheSameAmongTenTimesAsMany() {
    stop();
    try (var trio = new Trio(LISTENING)) {
      var node = trio.first(Memberlist.class);
      Runnable lookups = () -> times(10_000, _ -> node.node("instance-2").orElseThrow().tags());
      long amongThree = Gauges.allocated(lookups);
      trio.run(() -> times(27, i -> trio.addMember("member-" + i)));
      assertThat(node.numMembers()).isEqualTo(30);

      assertThat(List.of(amongThree, Gauges.allocated(lookups)))
          .allMatch(bytes -> bytes < 100 * 10_000);
    }
  }

  @Test
  void anEventCostsLittleMoreInATransactionThanBesideOne() {
    stop();
    try (var trio = new Trio(LISTENING)) {
      var transactions = new TransactionTemplate(trio.first(PlatformTransactionManager.class));
      var publisher = trio.first(ClusterEventPublisher.class);
      IntConsumer beside =
          i -> {
            transactions.executeWithoutResult(_ -> {});
            publisher.publish(new Paid(i));
          };
      IntConsumer inside =
          i -> transactions.executeWithoutResult(_ -> publisher.publish(new Paid(i)));
      var costs =
          Stream.of(inside, beside, inside)
              .map(each -> Gauges.allocated(() -> trio.run(() -> times(2_000, each))) / 2_000)
              .toList();

      assertThat(costs.get(2) - costs.get(1)).isLessThan(2_000);
    }
  }

  @Test
  void aBeanWithoutCachesCostsNoMoreHeapBecauseCachesAreShared() {
    var beans =
        IntStream.range(0, 500).mapToObj(GrowthTest::unrelatedClass).toArray(Class<?>[]::new);
    var unshared = Program.of(CacheTwinsTest.Prices.class, beans);
    var shared = caching(CacheTwinsTest.Prices.class, beans);
    var kept = Stream.of(shared, unshared).map(GrowthTest::heapOf).toList();

    assertThat((kept.getFirst() - kept.getLast()) / 3 / beans.length).isLessThan(1_200);
  }

  private static long heapOf(Program<?> program) {
    stop();
    try (var _ = new Trio(program)) {
      return Gauges.retained();
    }
  }

  /** Returns a class with twelve methods. */
  private static Class<?> unrelatedClass(int number) {
    var name = ClassDesc.of(GrowthTest.class.getPackageName(), "Unrelated" + number);
    var bytes =
        ClassFile.of()
            .build(
                name,
                type -> {
                  type.withMethodBody(
                      INIT_NAME,
                      MTD_void,
                      ClassFile.ACC_PUBLIC,
                      code ->
                          code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void).return_());
                  times(
                      12,
                      i ->
                          type.withMethodBody(
                              "work" + i, MTD_void, ClassFile.ACC_PUBLIC, code -> code.return_()));
                });
    return ThrowingSupplier.of(() -> MethodHandles.lookup().defineClass(bytes)).get();
  }

  private static Row event(String name, ObjIntConsumer<Imported> fill) {
    return new Row(
        "an event with " + name,
        LISTENING,
        200,
        30_000,
        2 * MB,
        (trio, size) -> {
          var event = new Imported();
          fill.accept(event, size);
          publish(trio, 1, _ -> event);
        });
  }

  private static void publish(Trio trio, int count, IntFunction<Object> events) {
    trio.each(Listening.class, each -> each.heard.set(0));
    var publisher = trio.first(ClusterEventPublisher.class);
    trio.run(() -> times(count, i -> publisher.publish(events.apply(i))));
    trio.each(Listening.class, each -> assertThat(each.heard).hasValue(count));
  }

  /** All instances load the keys, one changes them, and then the cache is emptied. */
  private static void change(Trio trio, String name, int keys, ObjIntConsumer<Cache> change) {
    trio.each(
        CacheManager.class, each -> times(keys, i -> each.getCache(name).get(i, () -> "old")));
    var cache = trio.first(CacheManager.class).getCache(name);
    trio.run(() -> times(keys, i -> change.accept(cache, i)));
    trio.each(
        CacheManager.class,
        each -> assertThat(each.getCache(name).get(keys - 1, String.class)).isNotEqualTo("old"));
    cache.clear();
  }

  private static void runOnce(Trio trio, int names) {
    var due = trio.first(TaskScheduler.class).getClock().instant();
    int first = trio.first(Exports.class).names.getAndAdd(names);
    var runs = new AtomicInteger();
    trio.together(
        Exports.class,
        each ->
            times(
                names,
                i ->
                    each.coordinator.runOnce("export-" + (first + i), due, runs::incrementAndGet)));
    assertThat(runs).hasValue(names);
  }

  /** Clients subscribe to a new topic, and get a message from another instance. */
  private static void subscribe(Trio trio, int clients) {
    var topic = "/topic/" + UUID.randomUUID();
    var broker = trio.contexts().getLast().getBean(SimpleBrokerMessageHandler.class);
    ObjIntConsumer<SimpMessageType> frame =
        (type, client) -> {
          var headers = SimpMessageHeaderAccessor.create(type);
          headers.setSessionId("client-" + client);
          headers.setSubscriptionId(topic);
          headers.setDestination(topic);
          broker.handleMessage(
              MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders()));
        };
    times(
        clients,
        i ->
            List.of(SimpMessageType.CONNECT, SimpMessageType.SUBSCRIBE)
                .forEach(type -> frame.accept(type, i)));
    trio.run(() -> trio.first(SimpMessagingTemplate.class).convertAndSend(topic, "hello"));
  }

  private static Change change(int id) {
    return new Change(id, new Address("Street " + id));
  }

  private static <T, C extends Collection<T>> C fill(C all, int size, IntFunction<T> element) {
    times(size, i -> all.add(element.apply(i)));
    return all;
  }

  private static void times(int count, IntConsumer action) {
    IntStream.range(0, count).forEach(action);
  }
}
