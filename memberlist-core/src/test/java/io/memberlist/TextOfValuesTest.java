package io.memberlist;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Metric;
import io.memberlist.metrics.Statistics;
import io.memberlist.transport.AdvertisedAddress;
import org.junit.jupiter.api.Test;

/** What a user reads who logs a value. */
class TextOfValuesTest {

  @Test
  void anAdvertisedAddressShowsItsIpEvenIfThatIsMalformed() {
    assertThat(new AdvertisedAddress(new byte[] {10, 0, 0, 7}, 7946, "configured"))
        .hasToString("AdvertisedAddress[ip=10.0.0.7, port=7946, reason=configured]");
    assertThat(new AdvertisedAddress(new byte[] {1, 2}, 1, "").toString()).contains("[1, 2]");
  }

  @Test
  void statisticsShowWhatIsNotZero() {
    var statistics = new Statistics();
    statistics.count(Metric.UDP_SENT, 120);
    statistics.gauge(Metric.MEMBERS, 3);

    assertThat(statistics).hasToString("Statistics[UDP_SENT=120, MEMBERS=3]");
  }
}
