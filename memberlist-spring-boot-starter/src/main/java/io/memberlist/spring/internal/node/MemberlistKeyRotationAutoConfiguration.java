package io.memberlist.spring.internal.node;

import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.config.KeyringFile;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.access.FeatureNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Auto-configuration that lets the node take part in changing the key of the whole cluster. */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnSwitch("memberlist.encryption.rotation.enabled")
@ConditionalOnFeatureNode
public final class MemberlistKeyRotationAutoConfiguration {

  MemberlistKeyRotationAutoConfiguration() {}

  /** Creates the bean eagerly, because it answers the calls of other members. */
  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  KeyRotation memberlistKeyRotation(FeatureNode features, ObjectProvider<KeyringFile> files) {
    var file = files.getIfAvailable();
    return KeyRotation.open(features.node(), file == null ? null : file::save);
  }
}
