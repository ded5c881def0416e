package io.memberlist.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingTextTest {

  @ParameterizedTest
  @ValueSource(strings = {"prod", "prod ", "prod\r\n", "\ufeffprod", "\"prod\"", " 'prod'\n"})
  void whatNobodySeesIsNoPartOfAText(String text) {
    assertThat(SettingText.plain(text)).isEqualTo("prod");
  }

  @Test
  void whatBelongsToATextStays() {
    assertThat(SettingText.plain("it's \"a\"")).isEqualTo("it's \"a\"");
    assertThat(SettingText.plain("\"")).isEqualTo("\"");
  }

  @ParameterizedTest
  @CsvSource({"[::1], ::1", "' 10.0.0.7 ', 10.0.0.7", "[10.0.0.7], 10.0.0.7", "[eth0], [eth0]"})
  void bracketsAreNoPartOfAnAddress(String text, String expected) {
    assertThat(SettingText.address(text)).isEqualTo(expected);
  }

  @Test
  void listsHaveAnySeparatorAndNoEmptyEntries() {
    assertThat(SettingText.list(List.of("10.0.0.0/8, fd00::/8;", "", "a\nb c\n")))
        .containsExactly("10.0.0.0/8", "fd00::/8", "a", "b", "c");
  }

  static Stream<Arguments> lists() {
    return Stream.of(
            "a:1,b:2",
            "a:1, b:2,",
            "a:1 b:2",
            "a:1;b:2",
            "a:1\nb:2\n",
            "\ufeffa:1\r\nb:2\r\n",
            " a:1\t\u00a0b:2 ",
            "\"a:1\",\"b:2\"",
            "'a:1, b:2'",
            "[\"a:1\", \"b:2\"]",
            "[a:1, b:2]",
            "- a:1\n- b:2\n",
            "# the first two\na:1\n  # and\nb:2",
            "a: 1, b : 2",
            "a :1 b:2",
            "tcp://a:1,https://me:secret@b:2/path")
        .map(text -> Arguments.of(text, List.of("a:1", "b:2")));
  }

  @ParameterizedTest
  @MethodSource("lists")
  void severalInOneTextAreTakenApart(String text, List<String> expected) {
    assertThat(SettingText.seeds(List.of(text))).isEqualTo(expected);
  }

  @Test
  void emptyEntriesAreNone() {
    assertThat(SettingText.seeds(List.of("", "a", " ", ",", "\n", "\"\""))).containsExactly("a");
  }

  @Test
  void addressesOfIpv6KeepTheirBrackets() {
    assertThat(SettingText.seeds(List.of("[::1]:7946 ::1 [::1]", "[[::1]:1,[::2]:2]")))
        .containsExactly("[::1]:7946", "::1", "[::1]", "[::1]:1", "[::2]:2");
    assertThat(SettingText.seeds(List.of("fe80:: 10.0.0.5 :: ::1 [::1]: 80 2001:db8::5 :80")))
        .containsExactly("fe80::", "10.0.0.5", "::", "::1", "[::1]:80", "2001:db8::5", ":80");
  }

  @Test
  void namesOfNodesStayWhole() {
    assertThat(
            SettingText.seeds(List.of("Peter's Mac/10.0.0.5:7946", "a:1 b c/d:2 e", "f/g:1,h/i")))
        .containsExactly("Peter's Mac/10.0.0.5:7946", "a:1", "b c/d:2", "e", "f/g:1", "h/i");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.7",
        "127.1:7946",
        "010.0.0.1",
        "2130706433",
        "[::1]:7946",
        "2001:db8::7946",
        "orders_1.example.org",
        "bücher.example:80",
        "n/host",
        "srv+_gossip._tcp.example.org",
        "tcp://10.0.0.7:7946",
        "http://user:pw@orders:7946/path@x?y"
      })
  void whatCanWorkPasses(String entry) {
    assertThatCode(() -> SettingText.checkSeed(entry)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:79460, has no port within 0..65535",
    "host:0, cannot be connected to",
    "host:, has no port",
    "7946, is neither an IP address nor a name",
    "10.0.0.256, is neither an IP address nor a name",
    "10.0.0.7.7946, is neither an IP address nor a name",
    "${SEEDS}, is neither an IP address nor a name",
    "-, is neither an IP address nor a name",
    "http://, has no host",
    "a[b]:80, has misplaced brackets",
    "::1:7946, 'write [::1]:7946, or [::1:7946] if all of it is the address'"
  })
  void whatCanNeverWorkSaysWhy(String entry, String reason) {
    assertThatThrownBy(() -> SettingText.checkSeed(entry))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("\"" + entry + "\" ")
        .hasMessageContaining(reason);
  }

  /** With a search that tries every beginning and end, this would take minutes. */
  @ParameterizedTest
  @ValueSource(strings = {"\u00a0", "/", "'[", "a\u00a0"})
  void aLongTextIsTakenApartAsFastAsAShortOne(String part) {
    assertThat(SettingText.seeds(List.of(part.repeat(50_000) + ", db : 7946"))).contains("db:7946");
  }
}
