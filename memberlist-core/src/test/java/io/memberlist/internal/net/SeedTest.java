package io.memberlist.internal.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeedTest {

  private static final int DEFAULT_PORT = 7946;

  @ParameterizedTest
  @CsvSource({
    "localhost, localhost, 7946",
    "localhost:80, localhost, 80",
    "127.0.0.1, 127.0.0.1, 7946",
    "127.0.0.1:80, 127.0.0.1, 80",
    "[::1]:80, ::1, 80",
    "[::1], ::1, 7946",
    "[2001:db8:a0b:12f0::1], 2001:db8:a0b:12f0::1, 7946",
    "[2001:db8:a0b:12f0::1]:80, 2001:db8:a0b:12f0::1, 80",
    "::1, ::1, 7946",
    "2001:db8::1, 2001:db8::1, 7946",
    "[10.1.2.3], 10.1.2.3, 7946",
    "10.1.2.3:080, 10.1.2.3, 80",
    "10.1.2.3:0, 10.1.2.3, 0",
    "10.1.2.3:32768, 10.1.2.3, 32768",
    "10.1.2.3:65535, 10.1.2.3, 65535"
  })
  void validEntriesAreSplitIntoHostAndPort(String entry, String host, int port) {
    assertThat(Seed.parse(entry, DEFAULT_PORT)).isEqualTo(new Seed(null, host, port, false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "localhost:80",
        "127.0.0.1",
        "127.0.0.1:80",
        "[::1]:80",
        "[::1]",
        "[2001:db8:a0b:12f0::1]"
      })
  void aNodeNameMayPrecedeAnyValidEntry(String entry) {
    var bare = Seed.parse(entry, DEFAULT_PORT);

    assertThat(Seed.parse("foo.bar/" + entry, DEFAULT_PORT))
        .isEqualTo(new Seed("foo.bar", bare.host(), bare.port(), false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:80000",
        ":80",
        "host:",
        "1.2.3.4:99999",
        "1.2.3.4:-1",
        "1.2.3.4:+1",
        "host:http",
        "1.2.3.4:4294967377",
        "",
        "[::1",
        "[::1]x:80",
        "a[b]:80",
        "[]:80",
        "[]"
      })
  void badEntriesAreRefusedWithAndWithoutName(String entry) {
    assertThatThrownBy(() -> Seed.parse(entry, DEFAULT_PORT))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Seed.parse("foo.bar/" + entry, DEFAULT_PORT))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void portIsNamedInTheReason() {
    assertThatThrownBy(() -> Seed.parse("localhost:80000", DEFAULT_PORT))
        .hasMessage("\"localhost:80000\" has no port within 0..65535 after the colon");
  }

  @Test
  void missingHostIsNamedInTheReason() {
    assertThatThrownBy(() -> Seed.parse(":80", DEFAULT_PORT)).hasMessage("\":80\" has no host");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/127.0.0.1:80", "/x", "/"})
  void emptyNodeNameIsRefused(String entry) {
    assertThatThrownBy(() -> Seed.parse(entry, DEFAULT_PORT))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("empty node name");
  }

  @ParameterizedTest
  @CsvSource({
    "tcp://10.0.0.7:7947, 10.0.0.7, 7947",
    "http://orders.example.org/actuator, orders.example.org, 7946",
    "https://me:secret@[2001:db8::5]:80/a/b?c=d@e, 2001:db8::5, 80",
    "[10.0.0.7:7947], 10.0.0.7, 7947",
    "' 10.0.0.7:7947\n', 10.0.0.7, 7947",
    "'\"10.0.0.7:7947\"', 10.0.0.7, 7947"
  })
  void hostAndPortAreTakenOutOfWhatIsAroundThem(String entry, String host, int port) {
    assertThat(Seed.parse(entry, DEFAULT_PORT)).isEqualTo(new Seed(null, host, port, false));
  }

  @Test
  void aNodeNameMayHaveSlashes() {
    assertThat(Seed.parse("edge/eu 1/10.0.0.7:7947", DEFAULT_PORT))
        .isEqualTo(new Seed("edge/eu 1", "10.0.0.7", 7947, false));
  }

  @ParameterizedTest
  @CsvSource({
    "1.2.3.4, false",
    "1.2.3.4:1234, true",
    "2600:1f14:e22:1501:f9a:2e0c:a167:67e8, false",
    "[2600:1f14:e22:1501:f9a:2e0c:a167:67e8], false",
    "[2600:1f14:e22:1501:f9a:2e0c:a167:67e8]:1234, true",
    "localhost, false",
    "localhost:1234, true",
    "hashicorp.com, false",
    "hashicorp.com:1234, true"
  })
  void hasPortTellsAPortFromAnIpv6Colon(String address, boolean expected) {
    assertThat(Seed.hasPort(address)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "1.2.3.4, 1.2.3.4:8301",
    "1.2.3.4:1234, 1.2.3.4:1234",
    "2600:1f14:e22:1501:f9a:2e0c:a167:67e8, [2600:1f14:e22:1501:f9a:2e0c:a167:67e8]:8301",
    "[2600:1f14:e22:1501:f9a:2e0c:a167:67e8], [2600:1f14:e22:1501:f9a:2e0c:a167:67e8]:8301",
    "[2600:1f14:e22:1501:f9a:2e0c:a167:67e8]:1234, [2600:1f14:e22:1501:f9a:2e0c:a167:67e8]:1234",
    "localhost, localhost:8301",
    "localhost:1234, localhost:1234",
    "hashicorp.com, hashicorp.com:8301",
    "hashicorp.com:1234, hashicorp.com:1234"
  })
  void ensurePortAppendsTheDefaultOnlyWhereItIsMissing(String address, String expected) {
    assertThat(Seed.ensurePort(address, 8301)).isEqualTo(expected);
  }

  @Test
  void portBehindABareIpv6AddressTellsHowToWriteIt() {
    assertThatThrownBy(() -> Seed.parse("2001:db8:1:2:3:4:5:6:7946", DEFAULT_PORT))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("use [addr]:port");
    assertThatThrownBy(() -> Seed.parse("fe80::1%eth0", DEFAULT_PORT))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void serviceHasNoPort() {
    assertThat(Seed.parse("srv+_gossip._tcp.example.org", DEFAULT_PORT))
        .isEqualTo(new Seed(null, "_gossip._tcp.example.org", 0, true));
    assertThat(Seed.parse("a/srv+x", DEFAULT_PORT)).isEqualTo(new Seed("a", "x", 0, true));
    assertThatThrownBy(() -> Seed.parse("srv+x:80", DEFAULT_PORT))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Seed.parse("srv+", DEFAULT_PORT))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"me:secret@host", "me:secret@host:7946", "https://me:secret@host:x"})
  void anErrorShowsNoPassword(String text) {
    assertThatThrownBy(() -> Seed.parse(text, 7946))
        .hasMessageContaining("@host")
        .hasMessageNotContaining("secret");
  }
}
