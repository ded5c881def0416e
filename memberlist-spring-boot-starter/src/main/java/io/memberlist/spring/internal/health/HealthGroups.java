package io.memberlist.spring.internal.health;

import io.memberlist.spring.internal.boot3.Boot3Health;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.util.ClassUtils;

/** Asks the actuator for the status of a health group, on Spring Boot 3 or 4. */
public final class HealthGroups {

  private static final boolean BOOT_4 =
      isPresent("org.springframework.boot.health.actuate.endpoint.HealthEndpoint");
  private static final boolean BOOT_3 =
      isPresent("org.springframework.boot.actuate.health.HealthEndpoint");

  private HealthGroups() {}

  /**
   * Runs the group's health checks, which may block.
   *
   * @return a code such as {@code UP}, or null if there is no such group or no health endpoint
   */
  public static @Nullable String status(BeanFactory beans, String group) {
    if (BOOT_4) {
      return Boot4.status(beans, group);
    }
    return BOOT_3 ? Boot3Health.status(beans, group) : null;
  }

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, HealthGroups.class.getClassLoader());
  }

  private static final class Boot4 {

    static @Nullable String status(BeanFactory beans, String group) {
      var endpoint = beans.getBeanProvider(HealthEndpoint.class).getIfUnique();
      var health = endpoint == null ? null : endpoint.healthForPath(group);
      return health == null ? null : health.getStatus().getCode();
    }
  }
}
