package io.memberlist.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.spring.internal.config.KeyRequirement;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

class KeyRequirementTest {

  private final MockEnvironment environment = new MockEnvironment();
  private final Config.Builder config = Config.local().bindAddr("127.0.0.1").bindPort(0);

  private KeyRequirement check() {
    return KeyRequirement.check(Memberlist.of(config.build()), environment, "call methods");
  }

  @Test
  void startFailsWithoutAKeyAndWithAnEmptyKeyring() {
    assertThatThrownBy(this::check)
        .hasMessageStartingWith("The memberlist configuration is not valid: memberlist.secret-key")
        .hasMessageContainingAll("could call methods", "no key", "memberlist.trusted-network=true")
        .hasMessageContaining("one rolling restart splits a running cluster")
        .hasMessageContaining("three restarts of the version that is running");
    config.keyring(Keyring.empty());
    assertThatThrownBy(this::check).hasMessageContaining("no key");
  }

  @Test
  void startFailsIfPlainMessagesAreAccepted() {
    config.keyring(Keyring.of(new byte[16])).gossipVerifyIncoming(false);
    assertThatThrownBy(this::check).hasMessageContaining("gossip-verify-incoming=true");
  }

  @Test
  void trustedNetworkNeedsNoKey() {
    environment.setProperty("memberlist.trusted-network", "true");
    assertThat(check().isMet()).isTrue();
  }

  @Test
  void standaloneNodeNeedsNoKeyUnlessItListensBeyondLoopback() {
    environment.setProperty("memberlist.standalone", "true");
    assertThat(check().isMet()).isTrue();
    config.bindAddr("0.0.0.0");
    assertThatThrownBy(this::check).hasMessageContaining("no key");
  }

  @Test
  void followsVerificationAtRunTime() {
    try (var node = Memberlist.of(config.keyring(Keyring.of(new byte[16])).build())) {
      var requirement = KeyRequirement.check(node, environment, "call methods");
      node.start();
      node.verify(false, true);
      assertThat(requirement.isMet()).isFalse();
      node.verify(true, true);
      assertThat(requirement.isMet()).isTrue();
    }
  }
}
