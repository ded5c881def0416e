package io.memberlist.spring.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;

/** Spring closes a test's context only when the JVM exits, so the node must not prevent that. */
@Tag("boot")
@DirtiesContext
@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "memberlist.bind-addr=127.0.0.1",
      "memberlist.bind-port=0",
      "memberlist.keep-alive=true",
      "memberlist.leave.propagation-delay=0"
    })
@Tag("sockets")
class KeepAliveInTestsTest {

  private static Set<Thread> earlier;

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(MemberlistAutoConfiguration.class)
  static class Worker {}

  @BeforeAll
  static void noteTheThreadsBeforeTheContextStarts() {
    earlier = Thread.getAllStackTraces().keySet();
  }

  @Test
  void theContextOfATestLetsTheJvmExit(@Autowired Memberlist node) {
    assertThat(node.status()).isEqualTo(Memberlist.Status.RUNNING);
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> !earlier.contains(thread))
        .filteredOn(thread -> !thread.isDaemon())
        .map(Thread::getName)
        .doesNotContain("memberlist-keep-alive");
  }
}
