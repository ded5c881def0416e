package io.memberlist.spring.internal.request;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for requests. The beans that send and answer them are created only if
 * something asks for {@link ClusterRequests} or has a {@link ClusterRequestHandler}.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnFeatureNode
public final class MemberlistRequestsAutoConfiguration implements SmartInitializingSingleton {

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ConfigurableApplicationContext context;

  MemberlistRequestsAutoConfiguration(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Creates the lazy request beans at startup if the application has a handler. */
  @Override
  public void afterSingletonsInstantiated() {
    HandlerSearch.registerHandlersIfAny(context);
  }

  @Bean(name = NodeRequests.BEAN_NAME, destroyMethod = "close")
  @Lazy
  NodeRequests memberlistNodeRequests(FeatureNode features) {
    return NodeRequests.create(features.node(), context);
  }

  @Bean
  @Lazy
  @DependsOn(NodeRequests.BEAN_NAME)
  ClusterRequests memberlistClusterRequests() {
    return NodeRequests.in(context).sender();
  }
}
