package io.memberlist.spring.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.memberlist.spring.internal.spi.JsonMapping;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** The shortcut past Jackson gives what Jackson gives, for every value and every input. */
class FlatRecordTest {

  enum Colour {
    RED,
    BLUE
  }

  @ClusterEvent("sale")
  record Sale(
      String text,
      long number,
      Integer count,
      boolean paid,
      double weight,
      BigDecimal price,
      UUID id,
      Instant at,
      LocalDate day,
      Colour colour,
      String note) {}

  record Price(String item, long cents) {
    Price {
      if (cents < 0) {
        throw new IllegalArgumentException("negative");
      }
    }
  }

  @SuppressWarnings("ArrayRecordComponent")
  record Blob(byte[] bytes) {}

  record Sparse(@JsonInclude(JsonInclude.Include.NON_EMPTY) String text) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  interface Brief {}

  record Inheriting(String text) implements Brief {}

  private static final class Jackson implements JsonMapping {
    final JsonMapper mapper;
    int calls;

    Jackson(SimpleModule module) {
      mapper = JsonMapper.builder().addModule(module).build();
    }

    @Override
    public byte[] write(Object value) {
      calls++;
      return mapper.writeValueAsBytes(value);
    }

    @Override
    public <T> T read(byte[] json, Class<T> type, boolean allFields) {
      calls++;
      return mapper.readValue(json, type);
    }
  }

  private final Jackson jackson = new Jackson(new SimpleModule("none"));
  private final JsonMapping mapping = new FlatRecordMapping(jackson);

  private static Sale sale(Random random, List<String> pieces) {
    return new Sale(
        pieces.get(random.nextInt(pieces.size())) + pieces.get(random.nextInt(pieces.size())),
        random.nextLong() >> random.nextInt(64),
        pieces.contains("null") && random.nextInt(8) == 0 ? null : random.nextInt(),
        random.nextBoolean(),
        pieces.contains("null") && random.nextInt(8) == 0
            ? Double.NaN
            : random.nextGaussian() * Math.pow(10, random.nextInt(30) - 15),
        BigDecimal.valueOf(random.nextInt(2000) - 1000, random.nextInt(30) - 15),
        new UUID(random.nextLong(), random.nextLong()),
        Instant.ofEpochSecond(random.nextInt(), random.nextInt(3) * 1000L),
        LocalDate.ofEpochDay(random.nextInt(40_000)),
        Colour.values()[random.nextInt(2)],
        pieces.get(random.nextInt(pieces.size())));
  }

  @Test
  void jacksonSeesOnlyTheFirstOfPlainValues() {
    var random = new Random(1);
    for (int i = 0; i < 200; i++) {
      var sale = sale(random, List.of("", "a/b", "Zürich", "東京", "},:{"));

      var json = mapping.write(sale);

      assertThat(json).isEqualTo(jackson.mapper.writeValueAsBytes(sale));
      assertThat(mapping.read(json, Sale.class, false)).isEqualTo(sale);
    }
    assertThat(jackson.calls).isEqualTo(2);
  }

  @Test
  void bytesAreBase64() {
    var random = new Random(3);
    for (int length = 0; length < 100; length++) {
      var blob = new Blob(new byte[length]);
      random.nextBytes(blob.bytes);

      var json = mapping.write(blob);

      assertThat(json).isEqualTo(jackson.mapper.writeValueAsBytes(blob));
      assertThat(mapping.read(json, Blob.class, false).bytes).isEqualTo(blob.bytes);
    }
    assertThat(jackson.calls).isEqualTo(2);
  }

  @Test
  void awkwardValuesComeOutAsJacksonWritesThem() {
    var random = new Random(2);
    var pieces = List.of("a", "b", "c", "null", "\"", "\\", "\n", "\0", "😀", "\",\"number\":");
    for (int i = 0; i < 500; i++) {
      var sale = sale(random, pieces);

      var json = mapping.write(sale);

      assertThat(json).isEqualTo(jackson.mapper.writeValueAsBytes(sale));
      assertThat(mapping.read(json, Sale.class, false)).isEqualTo(sale);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'cents':1,'item':'a'}",
        "{'item':'a','cents':1,'added':2}",
        "{'item':null,'cents':1}",
        "{'item':'a','cents':'1'}",
        "{'item':'a','cents':1 }",
        "{'item':'\\u0061','cents':1}"
      })
  void otherSpellingsAndVersionsAreReadByJackson(String text) {
    mapping.read(mapping.write(new Price("a", 1)), Price.class, false);
    var json = text.replace('\'', '"').getBytes(UTF_8);

    assertThat(mapping.read(json, Price.class, false))
        .isEqualTo(jackson.mapper.readValue(json, Price.class));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{'item':'a",
        "{'item':'a','cents':",
        "{'item':'a','cents':1",
        "{'item':'a','cents':+1}",
        "{'item':'a','cents':01}",
        "{'item':'a','cents':1}}",
        "{'item':'a','cents':-1}",
        "{'item':'a','cents':99999999999999999999}"
      })
  void whatJacksonRefusesStaysRefused(String text) {
    mapping.read(mapping.write(new Price("a", 1)), Price.class, false);
    var json = text.replace('\'', '"').getBytes(UTF_8);

    assertThatThrownBy(() -> mapping.read(json, Price.class, false))
        .isInstanceOf(tools.jackson.core.JacksonException.class);
  }

  @Test
  void anAnnotationIsObeyedEvenIfTheFirstValueDoesNotShowIt() {
    mapping.write(new Sparse("first"));
    mapping.write(new Inheriting("first"));

    assertThat(mapping.write(new Sparse(""))).asString(UTF_8).isEqualTo("{}");
    assertThat(mapping.write(new Inheriting(""))).asString(UTF_8).isEqualTo("{}");
  }

  @Test
  void aModuleIsObeyed() {
    var module = new SimpleModule("text").addSerializer(long.class, ToStringSerializer.instance);
    var withModule = new FlatRecordMapping(new Jackson(module));
    withModule.write(new Price("a", 1));

    assertThat(withModule.write(new Price("a", 2))).asString(UTF_8).contains("\"2\"");
  }
}
