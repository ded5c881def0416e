package io.memberlist.spring.internal.actuate;

import io.memberlist.spring.internal.spi.HealthReport;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports a node's health to Spring Boot 4. The class is not final, so that Spring AOP can proxy
 * it.
 */
class MemberlistHealthIndicator extends AbstractHealthIndicator {

  private final Supplier<HealthReport> check;

  MemberlistHealthIndicator(Supplier<HealthReport> check) {
    super(HealthReport.FAILED);
    this.check = check;
  }

  @Override
  protected void doHealthCheck(Health.Builder builder) {
    var report = check.get();
    builder.status(report.status()).withDetails(report.details());
  }
}
