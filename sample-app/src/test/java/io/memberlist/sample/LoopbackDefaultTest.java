package io.memberlist.sample;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.mock.env.MockEnvironment;

class LoopbackDefaultTest {

  @ParameterizedTest
  @CsvSource({"127.0.0.1:7946, 127.0.0.1", "localhost, 127.0.0.1", "10.0.0.7,", "none,"})
  void aFurtherProcessOnThisMachineIsBoundToLoopback(String seed, String bound) {
    var environment = new MockEnvironment().withProperty("memberlist.join.seeds", seed);

    new LoopbackDefault().postProcessEnvironment(environment, new SpringApplication());

    assertThat(environment.getProperty("memberlist.bind-addr")).isEqualTo(bound);
    assertThat(environment.containsProperty("server.address")).isFalse();
  }
}
