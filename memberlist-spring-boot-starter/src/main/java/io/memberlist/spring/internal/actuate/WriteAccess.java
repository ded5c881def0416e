package io.memberlist.spring.internal.actuate;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Keeps the endpoint read-only unless its access (by default that of all endpoints) is set to
 * {@code unrestricted}. Spring Boot would also allow writes for {@code enabled=true} and {@code
 * enabled-by-default=true}, which users often set just to read.
 */
record WriteAccess(boolean granted) {

  private static final String PROPERTY = "management.endpoint.memberlist.access";

  static WriteAccess of(Environment environment) {
    var binder = Binder.get(environment);
    var byDefault = binder.bind("management.endpoints.access.default", Access.class).orElse(null);
    return new WriteAccess(
        binder.bind(PROPERTY, Access.class).orElse(byDefault) == Access.UNRESTRICTED);
  }

  void require() {
    if (!granted) {
      throw EndpointException.of(
          EndpointException.METHOD_NOT_ALLOWED,
          ("The endpoint is read-only. To allow operations, set %s=unrestricted, and remove"
                  + " management.endpoint.memberlist.enabled if it is set.")
              .formatted(PROPERTY),
          PROPERTY);
    }
  }
}
