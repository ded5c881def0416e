package io.memberlist.spring.internal.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The line about an early call is logged only if the application was told that it owns nothing. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class AskedAtStartupTest {

  private static final String LINE = "isMine or mine() was called before";

  static class AsksAtOnce {
    final boolean mine;

    AsksAtOnce(Ownership ownership) {
      mine = ownership.isMine("acme") && ownership.shards("outbox", 4).mine().contains(0);
    }
  }

  @Test
  void aStandaloneInstanceOwnsAllKeysAtOnce(CapturedOutput log) {
    try (var application =
        TestApplication.startWithoutWeb(List.of(AsksAtOnce.class), "memberlist.standalone=true")) {
      assertThat(application.context().getBean(AsksAtOnce.class).mine).isTrue();
      assertThat(log).doesNotContain(LINE);
    }
  }

  @Test
  void theApplicationsCallCountsButTheEndpointsDoesNot(CapturedOutput log) {
    try (var application = TestApplication.startLean("memberlist.ownership.min-members=2")) {
      var shards = application.context().getBean(Ownership.class).shards("outbox", 4);

      assertThat(application.get("/actuator/memberlist").text()).contains("outbox");
      assertThat(log).doesNotContain(LINE);

      assertThat(shards.mine()).isEmpty();
      assertThat(log).containsOnlyOnce(LINE);
    }
  }
}
