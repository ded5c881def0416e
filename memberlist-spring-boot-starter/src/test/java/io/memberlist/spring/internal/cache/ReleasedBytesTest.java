package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.keys.KeyCodec;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKey;

/**
 * Keys as the release writes them. Members exchange them during an upgrade, so a new format adds a
 * sample and changes none.
 */
class ReleasedBytesTest {

  // A key holds a hash of these types' names, so they must keep their package.
  enum Size {
    LARGE
  }

  record Article(long id, Size size) {}

  @Test
  void aKeyOfSeveralArguments() {
    var key =
        new SimpleKey(
            new Article(1, Size.LARGE),
            List.of(2, true),
            Map.of("a", new BigDecimal("1.50")),
            new UUID(1, 2),
            LocalDate.of(2026, 1, 31));
    var released =
        new KeyText(
            "arguments",
            "record:62:4ae8daf2:8:b89de528long:1:1enum:27:d824f385:5:LARGE:8:abe9050flist:21:"
                + "int:1:2boolean:4:truemap:30:list:22:text:1:adecimal:4:1.50uuid:36:00000000-0000-"
                + "0001-0000-000000000002date:10:2026-01-31");
    var codec = new KeyCodec();

    assertThat(Objects.requireNonNull(codec.write(key)).text()).isEqualTo(released.text());
    assertThat(codec.write(key)).isEqualTo(released);
    assertThat(codec.read(released)).isEqualTo(key);
  }
}
