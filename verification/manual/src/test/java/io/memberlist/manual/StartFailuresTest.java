package io.memberlist.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.memberlist.AddressNotAllowedException;
import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.NameTakenException;
import io.memberlist.NoAdvertiseAddressException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.NodeMetadataException;
import io.memberlist.ProtocolMismatchException;
import io.memberlist.TransportBindException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;
import org.springframework.mock.env.MockEnvironment;

/** Whoever searches the troubleshooting page for the message of a failed start finds it. */
@Tag("sockets")
class StartFailuresTest {

  static Stream<RuntimeException> failuresOfTheCore() {
    return Stream.of(
        new TransportBindException("TCP", "0.0.0.0", 7946, new BindException("Address in use")),
        new TransportBindException("TCP", "192.0.2.7", 7946, new BindException("not ours")),
        new NoSeedReachableException(List.of()),
        new NameTakenException("orders-1", new InetSocketAddress("192.0.2.7", 7946)),
        new NoAdvertiseAddressException(List.of()),
        new AddressNotAllowedException("192.0.2.7:7946", List.of("10.0.0.0/8")),
        new NodeMetadataException(
            "The metadata of this node takes 513 bytes; at most 512 are allowed."
                + " Largest tags: long (500), zone (8).",
            513,
            512),
        new ProtocolMismatchException("orders-1", false, 6, 1, 5));
  }

  @ParameterizedTest
  @MethodSource("failuresOfTheCore")
  void aFailureOfTheCoreIsOnThePage(RuntimeException failure) {
    assertDocumented(failure);
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberlist.secret-key=!", "memberlist.gossip-nodes=-1"})
  void anInvalidPropertyIsOnThePage(String property) {
    assertDocumented(catchThrowable(() -> Application.start(property).close()));
  }

  @Test
  void anUnprotectedNodeIsOnThePage() {
    var exposed = "memberlist.bind-addr=0.0.0.0";
    var key = "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==";
    var unverified = "memberlist.gossip-verify-incoming=false";

    assertDocumented(catchThrowable(() -> Application.start(exposed).close()));
    assertDocumented(catchThrowable(() -> Application.start(exposed, key, unverified).close()));
  }

  @Test
  void tooFewSeedsAreOnThePage() {
    var config = Config.local().name("seed").bindAddr("127.0.0.1").bindPort(0).build();
    try (var seed = Memberlist.create(config)) {
      String[] properties = {
        "memberlist.join.seeds=" + seed.localNode().addressText(),
        "memberlist.join.min-seeds=2",
        "memberlist.join.fail-fast=true",
        "memberlist.join.timeout=1s"
      };

      assertDocumented(catchThrowable(() -> Application.start(properties).close()));
    }
  }

  private static void assertDocumented(Throwable failure) {
    var arguments = ArgumentResolver.of(Environment.class, new MockEnvironment());
    var firstLine =
        SpringFactoriesLoader.forDefaultResourceLocation()
            .load(FailureAnalyzer.class, arguments, FailureHandler.handleMessage((text, e) -> {}))
            .stream()
            .filter(analyzer -> analyzer.getClass().getName().startsWith("io.memberlist."))
            .map(analyzer -> analyzer.analyze(failure))
            .filter(Objects::nonNull)
            .flatMap(analysis -> analysis.getDescription().lines())
            .findFirst()
            .orElseThrow();

    assertThat(documented()).as(firstLine).anyMatch(text -> text.matcher(firstLine).matches());
  }

  /** The first lines as the page has them; an ellipsis stands for values. */
  private static List<Pattern> documented() {
    var page = Pages.read("reference/troubleshooting.md");
    return page.substring(page.indexOf("## The application does not start"))
        .lines()
        .filter(line -> line.startsWith("| `"))
        .map(line -> line.substring(3, line.indexOf('`', 3)).split("…", -1))
        .map(parts ->
            Pattern.compile(Arrays.stream(parts).map(Pattern::quote).collect(joining(".*"))))
        .toList();
  }
}
