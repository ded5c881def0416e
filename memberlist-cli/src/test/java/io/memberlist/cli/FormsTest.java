package io.memberlist.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Durations, keys and times as people and programs write them. */
class FormsTest {

  @ParameterizedTest
  @CsvSource({
    "200ms, PT0.2S",
    "1s, PT1S",
    "1.5s, PT1.5S",
    "2m, PT2M",
    "1h, PT1H",
    "1h30m, PT1H30M",
    "PT2.5S, PT2.5S",
    "99999999999h, PT2562047H47M16.854775807S",
    "7us, PT0.000007S",
    "9ns, PT0.000000009S",
    "0, PT0S"
  })
  void durations(String text, Duration expected) {
    assertThat(DurationConverter.parse(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "s", "-1s", "1 s", "1d", "one", "1s2", "PT", "PT-1S"})
  void otherTextsAreNoDurations(String text) {
    assertThatThrownBy(() -> DurationConverter.parse(text)).hasMessageContaining("200ms");
  }

  @Test
  void keysInEveryForm() {
    byte[] raw = Keys.parse("0123456789abcdef");

    assertThat(Keys.parse("hex:30313233343536373839616263646566")).isEqualTo(raw);
    assertThat(Keys.parse("b64:MDEyMzQ1Njc4OWFiY2RlZg==")).isEqualTo(raw);
    assertThat(Keys.parse("MDEyMzQ1Njc4OWFiY2RlZg==")).isEqualTo(raw);
    assertThat(Keys.parse("\ufeffMDEyMzQ1Njc4OWFiY2RlZg\r\n")).isEqualTo(raw);
    assertThat(Keys.parse("-_-_-_-_-_-_-_-_-_-_-Q=="))
        .isEqualTo(Keys.parse("+/+/+/+/+/+/+/+/+/+/+Q=="));
    var ring = Keys.ring(List.of("0123456789abcdef", "fedcba9876543210"));
    assertThat(ring.keys().get(0)).isEqualTo(raw);
    assertThat(Keys.ring(List.of()).size()).isZero();
  }

  @Test
  void textOf32BytesStaysAKeyAndMayBeBase64AsWell() {
    var text = "0123456789abcdef0123456789abcdef";

    assertThat(Keys.ring(List.of(text)).keys().get(0)).isEqualTo(text.getBytes(UTF_8));
    assertThat(Keys.ring(List.of(Keys.Text.of(text)), true).keys().get(0))
        .isEqualTo(Keyring.parseKey(text));
    assertThat(Keys.Text.of("0123456789abcdef").ambiguous()).isFalse();
  }

  @Test
  void aKeyOf24BytesIsTakenAsItIsPrinted() {
    var printed = "Vq3kLw9ZpXbN5tRmYc7hJdGfS2aQeU0i";

    assertThat(Keys.parse(printed)).isEqualTo(Keyring.parseKey(printed)).hasSize(24);
    assertThat(Keys.ring(List.of(Keys.Text.of(printed)), true).keys().get(0))
        .isEqualTo(printed.getBytes(UTF_8));
  }

  @Test
  void keysFromFilesAsWindowsAndSerfWriteThem(@TempDir Path directory) throws IOException {
    var key =
        Files.writeString(
            directory.resolve("a key"), "\ufeffMDEyMzQ1Njc4OWFiY2RlZg==\r\n", UTF_16LE);
    var ring =
        Files.writeString(
            directory.resolve("ring"),
            "[\n  \"MDEyMzQ1Njc4OWFiY2RlZg==\",\n  \"ZmVkY2JhOTg3NjU0MzIxMA==\"\n]\n");

    assertThat(Keys.parse("file:" + key)).isEqualTo("0123456789abcdef".getBytes(UTF_8));
    assertThat(Keys.ring(List.of("file:" + ring)).keys())
        .containsExactly("0123456789abcdef".getBytes(UTF_8), "fedcba9876543210".getBytes(UTF_8));
  }

  @Test
  void secretsFromVariables() {
    var variables = Map.of("PASSWORD", "geheim\n", "EMPTY", " ");

    assertThat(Secrets.read("--token", "env:PASSWORD", variables::get)).isEqualTo("geheim");
    assertThat(Secrets.read("--token", "geheim ", variables::get)).isEqualTo("geheim ");
    assertThatThrownBy(() -> Secrets.read("--token", "env:EMPTY", variables::get))
        .hasMessage("the variable of --token is empty");
    assertThatThrownBy(() -> Secrets.read("--token", "env:OTHER", variables::get))
        .hasMessageStartingWith("the variable of --token is not set");
    assertThatThrownBy(() -> Secrets.read("--token", "file:no/such"))
        .hasMessageStartingWith("the file of --token does not exist");
    assertThatThrownBy(() -> Secrets.read("--token", "file:src"))
        .hasMessageContaining("is it a directory");
  }

  @Test
  void aKeyWithoutQuotesInJsonIsNotShown() {
    assertThatThrownBy(() -> Json.parse("{\"cmd\":\"keys\",\"key\":Zq7madeUp==}"))
        .hasMessage("not a JSON object: a text lacks its double quotes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"b64:secret!!", "hex:secret", "secret", ""})
  void whatIsNoKeyIsNotShown(String text) {
    assertThatThrownBy(() -> Keys.parse(text))
        .hasNoCause()
        .hasMessageContaining("key")
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-03-01T10:15:00Z",
        "2026-03-01T00:00:00Z",
        "2026-03-01T10:15:03.120Z",
        "1970-01-01T00:00:00.000001Z",
        "1969-12-31T23:59:59.999999999Z"
      })
  void timesLookLikeThoseOfThePlatform(String text) {
    assertThat(Timestamp.utc(Instant.parse(text))).isEqualTo(text);
  }

  @Test
  void timesOfTheDayHaveMilliseconds() {
    assertThat(Timestamp.local(Instant.parse("2026-03-01T01:02:03.004999Z"), UTC))
        .isEqualTo("01:02:03.004");
  }
}
