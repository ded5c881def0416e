package io.memberlist.spring.internal.config;

import io.memberlist.ConfigException.Violation;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.InvalidMemberlistPropertyException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Prevents a feature that acts on received messages from running on a node that accepts them from
 * anybody. It checks the node, not the properties, because keys may come from a bean and can change
 * at run time.
 */
public final class KeyRequirement {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final String WAIVER = "memberlist.trusted-network";

  private final Memberlist node;
  private final String risk;
  private final boolean waived;
  private volatile boolean warned;

  private KeyRequirement(Memberlist node, Environment environment, String risk) {
    this.node = node;
    this.risk = risk;
    var binder = Binder.get(environment);
    // 'standalone' waives the key only if the node really binds to loopback, because an
    // application's Config bean may ignore that property.
    this.waived =
        MockedNodes.isMock(node)
            || binder.bind(WAIVER, Boolean.class).orElseGet(() -> false)
            || (binder.bind("memberlist.standalone", Boolean.class).orElseGet(() -> false)
                && "127.0.0.1".equals(node.config().bindAddr()));
  }

  /**
   * Fails startup unless the node accepts only encrypted messages, is standalone, or is on a
   * trusted network.
   *
   * @param risk completes "whoever reaches the gossip port could ..."
   * @throws InvalidMemberlistPropertyException with the reason and the remedies
   */
  public static KeyRequirement check(Memberlist node, Environment environment, String risk) {
    return new KeyRequirement(node, environment, risk).orThrow();
  }

  /**
   * Like {@link #check(Memberlist, Environment, String)}, with a more helpful error: if a key is
   * configured but the node lacks it, the error names the beans that may have left it out.
   */
  public static KeyRequirement check(
      Memberlist node, ConfigurableApplicationContext context, String risk) {
    var requirement = new KeyRequirement(node, context.getEnvironment(), risk);
    var unused =
        requirement.waived || requirement.hasKey()
            ? null
            : UnusedKeyWarning.keyPropertyIn(context.getEnvironment());
    if (unused == null) {
      return requirement.orThrow();
    }
    var wiring = new ApplicationBeans(context.getBeanFactory()).describeNodesAndConfigs();
    var remedy =
        wiring.isEmpty()
            ? "Check the form of the value, and whether a bean or a customizer leaves the key out"
            : "Give the key to your " + wiring + ", or use a MemberlistConfigCustomizer instead";
    var problem =
        "whoever reaches the gossip port could %s, because the node has no key: %s is set, but does not reach the node. %s"
            .formatted(risk, unused, remedy);
    throw new InvalidMemberlistPropertyException(
        List.of(new Violation(unused, "(hidden)", problem)));
  }

  private KeyRequirement orThrow() {
    var problem = problem();
    if (problem != null) {
      throw new InvalidMemberlistPropertyException(
          List.of(
              hasKey()
                  ? new Violation("memberlist.gossip-verify-incoming", "false", problem)
                  : new Violation("memberlist.secret-key", "(not set)", problem)));
    }
    return this;
  }

  /**
   * Returns whether received messages may be acted on. Logs an error each time this turns false, as
   * it does when verification is switched off at run time.
   */
  public boolean isMet() {
    var problem = problem();
    if (problem != null && !warned) {
      log.error("Ignoring messages from other members: {}", problem);
    }
    warned = problem != null;
    return problem == null;
  }

  private boolean hasKey() {
    return node.keyring().filter(keys -> keys.size() > 0).isPresent();
  }

  private @Nullable String problem() {
    if (waived) {
      return null;
    }
    boolean hasKey = hasKey();
    if (hasKey && node.config().gossipVerifyIncoming()) {
      return null;
    }
    return "whoever reaches the gossip port could %s, because %s, or set %s=true if only members can reach the port%s"
        .formatted(
            risk,
            hasKey
                ? "unencrypted messages are accepted. Set memberlist.gossip-verify-incoming=true"
                : "the node has no key. Create one with 'openssl rand -base64 32' and give it"
                    + " to all instances as memberlist.secret-key",
            WAIVER,
            hasKey
                ? ""
                : ". Adding a key in one rolling restart splits a running cluster, so stop all"
                    + " instances, or first switch encryption on in three restarts of the version"
                    + " that is running");
  }
}
