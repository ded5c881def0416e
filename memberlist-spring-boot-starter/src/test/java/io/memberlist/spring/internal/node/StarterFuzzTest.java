package io.memberlist.spring.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.sun.management.ThreadMXBean;
import io.memberlist.InvalidKeyException;
import io.memberlist.JoinResult;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.join.PeersFile;
import io.memberlist.spring.internal.codec.RecordClusterEventCodec;
import io.memberlist.spring.internal.config.KeyringFile;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Month;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;

/**
 * Files and requests that somebody has damaged are read or refused. The build tries some, always
 * the same ones; {@code .ci/fuzz} lets Jazzer look for new ones, which needs the public methods.
 */
public class StarterFuzzTest {

  private static final int ROUNDS = 40;

  /** For an input of at most 4 KiB, with room for what Spring and Jazzer allocate. */
  private static final long MOST_ALLOCATED = 32 << 20;

  private static final RecordClusterEventCodec RECORDS = new RecordClusterEventCodec();

  record Order(String id, byte[] note, Map<String, List<Item>> items) {
    static final Order EXAMPLE =
        new Order("a", new byte[2], Map.of("b", List.of(new Item(3, 0.5, true, Month.MAY))));
  }

  record Item(int count, double price, boolean gift, Month due) {}

  /** What is read, with inputs to begin with. */
  enum Target {
    KEYRING_FILE(
        "[\"MDEyMzQ1Njc4OWFiY2RlZg==\",\n \"ZmVkY2JhOTg3NjU0MzIxMA==\"]", "[ ]", "{\"a\": 1}") {
      @Override
      void read(byte[] input) {
        try {
          new KeyringFile(new ByteArrayResource(input)).keys().forEach(Keyring::parseKey);
        } catch (InvalidMemberlistKeyException | InvalidKeyException refused) {
          // as documented
        }
      }
    },
    PEERS_FILE("db-1/10.0.0.1:7946\nweb/[fd00::1]:7946\n", "\uFEFF10.0.0.1\r\n\r\n  b:1  ") {
      @Override
      void read(byte[] input) throws IOException {
        var file = Files.createTempFile("peers", ".txt");
        try {
          Files.write(file, input);
          try (var peers = PeersFile.open(file)) {
            assertThat(peers.formerMembers()).allMatch(line -> !line.isBlank());
          }
        } finally {
          Files.delete(file);
        }
      }
    },
    ENDPOINT_BODY(
        "{\"key\": \"MDEyMzQ1Njc4OWFiY2RlZg==\", \"primary\": true}",
        "{\"value\": \"blue\"}",
        "{\"timeout\": \"PT1S\", \"seeds\": null}",
        "{\"timeout\": \"2s\", \"seeds\": \"a/10.0.0.1:7946, [fd00::1]\"}",
        "[]") {
      @Override
      void read(byte[] input) throws Exception {
        for (var path : List.of("keys", "tags/colour", "join")) {
          var request = post("/actuator/memberlist/" + path).contentType("application/json");
          var answer = web().perform(request.content(input)).andReturn().getResponse();
          assertThat(answer.getStatus()).as(answer.getContentAsString()).isIn(200, 400, 409);
        }
      }
    },
    CLUSTER_EVENTS(List.of(RECORDS.write(Order.EXAMPLE))) {
      @Override
      void read(byte[] input) {
        Order order;
        try {
          order = RECORDS.read(input, Order.class);
        } catch (RuntimeException refused) {
          return;
        }
        byte[] written = RECORDS.write(order);
        assertThat(RECORDS.write(RECORDS.read(written, Order.class))).isEqualTo(written);
      }
    };

    private final List<byte[]> examples;

    Target(String... examples) {
      this(Stream.of(examples).map(text -> text.getBytes(UTF_8)).toList());
    }

    Target(List<byte[]> examples) {
      this.examples = Stream.concat(examples.stream(), corpus(name())).toList();
    }

    /** Throws only what must not happen. */
    abstract void read(byte[] input) throws Exception;

    /** Measures twice if need be, since the first time may load classes. */
    void check(byte[] input) throws Exception {
      if (allocated(input) > MOST_ALLOCATED) {
        assertThat(allocated(input)).as("bytes allocated").isLessThan(MOST_ALLOCATED);
      }
    }

    private long allocated(byte[] input) throws Exception {
      var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
      long before = threads.getCurrentThreadAllocatedBytes();
      read(input);
      return threads.getCurrentThreadAllocatedBytes() - before;
    }
  }

  private static Stream<byte[]> corpus(String target) {
    try {
      var lines = new ClassPathResource("corpus/" + target).getContentAsString(UTF_8).lines();
      return lines.map(HexFormat.of()::parseHex);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A real join would look up and contact whatever host the input names. */
  static class JoinsNobody implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (!(bean instanceof Memberlist)) {
        return bean;
      }
      var proxy = new ProxyFactory(bean);
      proxy.addAdvice(
          (MethodInterceptor)
              call ->
                  call.getMethod().getName().equals("join")
                      ? new JoinResult(0, 0, List.of())
                      : call.proceed());
      return proxy.getProxy();
    }
  }

  private static TestApplication application;
  private static MockMvc web;

  /** Starts the application for the first request, because Jazzer calls no method of JUnit's. */
  private static MockMvc web() {
    if (application == null) {
      application =
          TestApplication.startLean(
              List.of(JoinsNobody.class),
              "management.endpoint.memberlist.access=unrestricted",
              "spring.docker.compose.enabled=false",
              "logging.level.org.springframework.web=error");
      web =
          MockMvcBuilders.webAppContextSetup((WebApplicationContext) application.context()).build();
    }
    return web;
  }

  @AfterAll
  static void stopTheApplication() {
    if (application != null) {
      application.close();
      application = null;
    }
  }

  @ParameterizedTest
  @EnumSource
  void damagedInputIsReadOrRefused(Target target) throws Exception {
    for (byte[] example : target.examples) {
      target.check(example);
    }
    var random = new Random(7);
    for (int round = 0; round < ROUNDS; round++) {
      byte[] input = damaged(target.examples.get(random.nextInt(target.examples.size())), random);
      try {
        target.check(input);
      } catch (RuntimeException | Error e) {
        throw new AssertionError(target + " " + HexFormat.of().formatHex(input), e);
      }
    }
  }

  /** Some bytes changed, perhaps cut. */
  private static byte[] damaged(byte[] example, Random random) {
    byte[] input = example.clone();
    for (int i = random.nextInt(4); i > 0; i--) {
      input[random.nextInt(input.length)] = (byte) random.nextInt(256);
    }
    return random.nextInt(4) == 0 ? Arrays.copyOf(input, random.nextInt(input.length)) : input;
  }

  private static Target chosen = Target.KEYRING_FILE;

  /** Called by Jazzer with the name of a target. */
  public static void fuzzerInitialize(String[] arguments) {
    chosen = Target.valueOf(arguments[0]);
  }

  /** Called by Jazzer with each input. */
  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    chosen.check(input);
  }

  /** Writes the examples of each target into a folder of its name, for Jazzer to begin with. */
  public static void main(String[] arguments) throws IOException {
    for (var target : Target.values()) {
      var folder = Files.createDirectories(Path.of(arguments[0], target.name()));
      for (int i = 0; i < target.examples.size(); i++) {
        Files.write(folder.resolve("example-" + i), target.examples.get(i));
      }
    }
  }
}
