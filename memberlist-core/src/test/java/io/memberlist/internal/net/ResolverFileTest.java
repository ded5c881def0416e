package io.memberlist.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResolverFileTest {

  private static ResolverFile parse(String... lines) {
    return ResolverFile.parse(List.of(lines), Map.of(), "host");
  }

  private static List<String> servers(String... lines) {
    return parse(lines).servers().stream()
        .map(server -> IpAddress.text(server.getAddress(), server.getPort()))
        .toList();
  }

  @Test
  void theFirstThreeNameServersCount() {
    assertThat(
            servers(
                "# nameserver 10.0.0.9",
                " nameserver  10.0.0.1 # the first",
                "nameserver\t2001:db8::1:53",
                "nameserver [2001:db8::1]:5353",
                "nameserver 10.0.0.4"))
        .containsExactly("10.0.0.1:53", "[2001:db8::1:53]:53", "[2001:db8::1]:5353");
  }

  @Test
  void aLinkLocalNameServerKeepsItsScope() {
    assertThat(servers("nameserver fe80::53%7", "nameserver [fe80::53%7]:5353"))
        .containsExactly("[fe80::53%7]:53", "[fe80::53%7]:5353");
  }

  @Test
  void linesThatCannotBeUsedAreSkipped() {
    assertThat(
            servers(
                "nameserver",
                "nameserver not-an-address",
                "nameserver 127.0.0.1:99999",
                "nameserver fe80::53%no-such-interface",
                "nameserver 10.0.0.2"))
        .containsExactly("10.0.0.2:53");
  }

  @Test
  void withoutANameServerTheLocalMachineIsAsked() {
    assertThat(servers("search example")).containsExactly("127.0.0.1:53");
  }

  @Test
  void ndotsDecidesWhetherTheSearchListComesFirst() {
    assertThat(parse("search a.local local.", "options ndots:5").candidates("db.orders"))
        .containsExactly("db.orders.a.local.", "db.orders.local.", "db.orders.");
    assertThat(parse("search example").candidates("db.orders"))
        .containsExactly("db.orders.", "db.orders.example.");
    assertThat(parse("search example").candidates("db")).containsExactly("db.example.", "db.");
    assertThat(parse("search . example").candidates("db")).containsExactly("db.", "db.example.");
  }

  @Test
  void anAbsoluteNameIsNotSearched() {
    assertThat(parse("search example", "options ndots:5").candidates("db.orders."))
        .containsExactly("db.orders.");
  }

  @Test
  void theLastSearchListWinsAndTheEnvironmentOverridesTheFile() {
    var lines = List.of("search a b", "domain c", "options ndots:2 timeout:3 rotate");

    var file = ResolverFile.parse(lines, Map.of(), "host.d");
    var overridden =
        ResolverFile.parse(lines, Map.of("LOCALDOMAIN", "e f", "RES_OPTIONS", "ndots:4"), "host");

    assertThat(file.search()).containsExactly("c");
    assertThat(file.ndots()).isEqualTo(2);
    assertThat(overridden.search()).containsExactly("e", "f");
    assertThat(overridden.ndots()).isEqualTo(4);
    assertThat(overridden.timeout()).isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void withoutASearchListTheMachinesDomainIsSearched() {
    assertThat(ResolverFile.parse(List.of(), Map.of(), "host.example.org").search())
        .containsExactly("example.org");
  }

  @Test
  void optionsAreCappedAndMalformedOnesIgnored() {
    assertThat(parse("options ndots:99 ndots:x").ndots()).isEqualTo(15);
    assertThat(parse("options timeout:0").timeout()).isEqualTo(Duration.ofSeconds(1));
    assertThat(parse("options timeout:99").timeout()).isEqualTo(Duration.ofSeconds(30));
  }
}
