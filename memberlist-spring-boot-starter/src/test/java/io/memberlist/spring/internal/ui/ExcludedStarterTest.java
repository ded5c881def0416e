package io.memberlist.spring.internal.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;

/** Excluding the starter's auto-configuration removes the live page, even beside a node. */
@Tag("boot")
@Tag("sockets")
class ExcludedStarterTest {

  static class OwnNode {
    @Bean(destroyMethod = "shutdown")
    Memberlist node() {
      return Memberlist.create(
          Config.local().name("own").bindAddr("127.0.0.1").bindPort(0).build());
    }
  }

  @ParameterizedTest(name = "excluded: {0}")
  @CsvSource({"false, 200", "true, 404"})
  void thePageGoesWithTheStarter(boolean excluded, int status) {
    try (var application =
        TestApplication.start(
            List.of(OwnNode.class),
            TestApplication.UNRELATED
                + (excluded ? "," + MemberlistAutoConfiguration.class.getName() : ""),
            "memberlist.ui.enabled=true")) {
      assertThat(application.get("/memberlist/").status()).isEqualTo(status);
    }
  }
}
