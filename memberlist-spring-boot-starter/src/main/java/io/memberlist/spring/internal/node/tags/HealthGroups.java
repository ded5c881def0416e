package io.memberlist.spring.internal.node.tags;

import io.memberlist.spring.internal.boot3.Boot3Health;
import io.memberlist.spring.internal.spi.GroupStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.util.ClassUtils;

/** Asks the actuator for the status of a health group, on Spring Boot 3 or 4. */
final class HealthGroups {

  private static final boolean BOOT_4 =
      isPresent("org.springframework.boot.health.actuate.endpoint.HealthEndpoint");
  private static final boolean BOOT_3 =
      isPresent("org.springframework.boot.actuate.health.HealthEndpoint");

  private HealthGroups() {}

  /**
   * Runs the group's health checks, which may block.
   *
   * @return the status, or null if there is no such group or no health endpoint
   */
  static @Nullable GroupStatus status(BeanFactory beans, String group) {
    if (BOOT_4) {
      return Boot4.status(beans, group);
    }
    return BOOT_3 ? Boot3Health.status(beans, group) : null;
  }

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, HealthGroups.class.getClassLoader());
  }

  private static final class Boot4 {

    static @Nullable GroupStatus status(BeanFactory beans, String group) {
      var endpoint = beans.getBeanProvider(HealthEndpoint.class).getIfUnique();
      var health = endpoint == null ? null : endpoint.healthForPath(group);
      if (health == null) {
        return null;
      }
      var groups = beans.getBeanProvider(HealthEndpointGroups.class).getIfUnique();
      var settings = groups == null ? null : groups.get(group);
      var status = health.getStatus();
      return new GroupStatus(
          status.getCode(),
          settings == null ? 200 : settings.getHttpCodeStatusMapper().getStatusCode(status));
    }
  }
}
