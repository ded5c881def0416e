package io.memberlist.spring.autoconfigure;

import io.memberlist.Config;

/** Callback for customizing the node's configuration. Applied last, in {@code @Order} order. */
@FunctionalInterface
public interface MemberlistConfigCustomizer {

  /** Customizes the builder. Called once for each application context. */
  void customize(Config.Builder builder);
}
