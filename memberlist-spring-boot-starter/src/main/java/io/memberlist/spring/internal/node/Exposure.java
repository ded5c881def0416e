package io.memberlist.spring.internal.node;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.internal.net.CurrentSeeds;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.ApplicationBeans;
import io.memberlist.spring.internal.config.KeyringFile;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.node.join.Seeds;
import java.util.Optional;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/**
 * Fails the start if an unprotected node could be reached from other machines. A node is
 * unprotected if it accepts unencrypted messages and {@code memberlist.trusted-network} is false.
 * One that has been given no address is under {@link Confinement}.
 *
 * <ol>
 *   <li>The start fails if an unprotected node listens beyond loopback, or if the seeds of a
 *       confined node may be on other machines.
 *   <li>The start also fails if a node listens beyond loopback while a configured key is unused,
 *       even on a trusted network.
 * </ol>
 *
 * <p>No bean condition takes part, so the rules also hold for settings that an application gets
 * after AOT processing.
 */
final class Exposure implements SmartInitializingSingleton, AopInfrastructureBean {

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ConfigurableApplicationContext context;
  private final transient MemberlistProperties properties;

  private final Seeds seeds;

  Exposure(ConfigurableApplicationContext context, MemberlistProperties properties, Seeds seeds) {
    this.context = context;
    this.properties = properties;
    this.seeds = seeds;
  }

  /** Checks the nodes and not the properties, because any bean may supply an address or a key. */
  @Override
  public void afterSingletonsInstantiated() {
    var configs =
        context.getBeansOfType(Memberlist.class, false, true).values().stream()
            .filter(node -> !MockedNodes.isMock(node))
            .map(Memberlist::config)
            .toList();
    configs.forEach(this::check);
    // Of several nodes, one may have the key while another talks to members that have none.
    if (configs.stream().noneMatch(Exposure::hasKey)
        && !configs.stream().map(Config::bindAddr).allMatch(Exposure::isLoopback)
        && !TestMode.isOnOrOfSpringBoot(context.getEnvironment())) {
      sourceOfKey()
          .ifPresent(source -> {
            var own = new ApplicationBeans(context.getBeanFactory()).describeNodesAndConfigs();
            throw UnprotectedNodeException.ignoredKey(source, own);
          });
    }
  }

  /** Returns where the application has configured a key, if it has. */
  private Optional<String> sourceOfKey() {
    if (StringUtils.hasText(properties.getSecretKey())) {
      return Optional.of("'memberlist.secret-key'");
    }
    if (properties.getEncryption().getKeys().stream().anyMatch(StringUtils::hasText)) {
      return Optional.of("'memberlist.encryption.keys'");
    }
    if (properties.getEncryption().getKeyringFile() != null) {
      return Optional.of("'" + KeyringFile.PROPERTY + "'");
    }
    if (context.getBeanProvider(Keyring.class).stream().anyMatch(ring -> ring.size() > 0)) {
      return Optional.of("a Keyring bean");
    }
    return context.getBeanProvider(MemberlistConnectionDetails.class).stream()
        .filter(details -> details.getKeys().stream().anyMatch(StringUtils::hasText))
        .findAny()
        .map(_ -> "a MemberlistConnectionDetails bean");
  }

  private void check(Config config) {
    Optional<String> reach;
    if (isLoopback(config.bindAddr())) {
      boolean confined = Confinement.isConfined(config);
      reach = confined ? seedsBeyondThisMachine(config) : Optional.empty();
    } else if (isUnprotected(config)) {
      reach =
          settingForOtherMachines(config)
              .or(() -> Optional.of("it would listen on " + config.bindAddr()));
    } else {
      return;
    }
    if (reach.isPresent()) {
      throw refusal(config, reach.get());
    }
  }

  private Optional<String> seedsBeyondThisMachine(Config config) {
    var rejoinSeeds = config.rejoinSeeds();
    return rejoinSeeds == null || rejoinSeeds instanceof CurrentSeeds
        ? seeds.whyBeyondThisMachine()
        : Optional.of("the application's code sets its rejoinSeeds");
  }

  private UnprotectedNodeException refusal(Config config, String reach) {
    if (!isUnprotected(config)) {
      return UnprotectedNodeException.lateKey(reach);
    }
    var own = new ApplicationBeans(context.getBeanFactory()).describeNodesAndConfigs();
    return hasKey(config)
        ? UnprotectedNodeException.unverified(reach)
        : UnprotectedNodeException.noKey(reach, own);
  }

  boolean isUnprotected(Config config) {
    return !(hasKey(config) && config.gossipVerifyIncoming())
        && !properties.isTrustedNetwork()
        && !TestMode.isInMemory(context.getEnvironment());
  }

  private static boolean hasKey(Config config) {
    return config.keyring() != null && config.keyring().size() > 0;
  }

  static Optional<String> settingForOtherMachines(Config config) {
    if (config.advertiseAddr() != null && !isLoopback(config.advertiseAddr())) {
      return Optional.of("'memberlist.advertise-addr' is " + config.advertiseAddr());
    }
    if (!config.advertiseNetwork().isEmpty()) {
      return Optional.of("'memberlist.advertise-network' is set");
    }
    return config.cidrsAllowed().isEmpty()
        ? Optional.empty()
        : Optional.of("'memberlist.cidrs-allowed' is set");
  }

  static boolean isLoopback(String address) {
    var ip = IpAddress.parse(address);
    return ip != null && IpAddress.inetAddress(ip).isLoopbackAddress();
  }
}
