package io.memberlist.spring.internal.spi;

import java.util.Map;

/**
 * The result of a health check.
 *
 * @param status the code of one of Spring Boot's statuses, such as {@code UP}
 */
public record HealthReport(String status, Map<String, Object> details) {

  /** What Spring Boot logs if a check throws. */
  public static final String FAILED = "The memberlist health check failed";
}
