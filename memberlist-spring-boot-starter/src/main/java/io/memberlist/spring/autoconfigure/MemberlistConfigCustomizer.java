package io.memberlist.spring.autoconfigure;

import io.memberlist.Config;

/**
 * Callback for customizing the node's configuration. Applied after the properties, in
 * {@code @Order} order.
 */
@FunctionalInterface
public interface MemberlistConfigCustomizer {

  /** Customizes the builder. Not called if the application defines its own {@link Config} bean. */
  void customize(Config.Builder builder);
}
