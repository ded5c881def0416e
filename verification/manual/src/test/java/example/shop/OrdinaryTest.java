package example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import example.shop.Shop.Reports;
import io.memberlist.cluster.Ownership;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * A test from before the starter, of an application whose key is unset and whose requests need one.
 */
@Tag("long")
@SpringBootTest
class OrdinaryTest {

  @Test
  void aJobRunsWhenItIsCalledAndAllKeysAreMine(
      @Autowired Reports reports, @Autowired Ownership ownership) {
    reports.send();

    assertThat(reports.sent()).isEqualTo(1);
    assertThat(ownership.isMine("acme")).isTrue();
  }
}
