package io.memberlist.spring.internal.spi;

/**
 * The result of checking one of the actuator's health groups.
 *
 * @param code a status such as {@code UP}
 * @param httpStatus the HTTP status to which the group maps that code
 */
public record GroupStatus(String code, int httpStatus) {

  /**
   * Returns whether a probe of the group succeeds and the group is not down. The HTTP status alone
   * is not enough: once an application maps any status, Spring Boot answers 200 for all others,
   * even for {@code DOWN}.
   */
  public boolean isReady() {
    return httpStatus < 400 && !code.equals("DOWN") && !code.equals("OUT_OF_SERVICE");
  }
}
