package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** The test that every new project has, beside an application that holds the usual port. */
@SpringBootTest
@Tag("sockets")
class PlainTest {

  @Test
  void contextLoads(@Autowired Memberlist memberlist) {
    assertThat(memberlist.localNode().addressText())
        .startsWith("127.0.0.1:")
        .doesNotEndWith(":7946");
  }
}
