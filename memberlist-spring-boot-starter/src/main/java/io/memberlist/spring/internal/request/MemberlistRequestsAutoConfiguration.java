package io.memberlist.spring.internal.request;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.FeatureNode;
import io.memberlist.spring.internal.ownership.NodeOwnership;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.function.SingletonSupplier;

/**
 * Auto-configuration for requests. The beans that send and answer them are created only if
 * something asks for {@link ClusterRequests} or has a {@link ClusterRequestHandler}.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnBean(MemberlistAutoConfiguration.class)
@ConditionalOnSingleCandidate(Memberlist.class)
@RegisterReflectionForBinding(MemberlistRequestsProperties.class)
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

  @Bean
  @Lazy
  NodeRequests memberlistNodeRequests(FeatureNode features) {
    var properties =
        Binder.get(context.getEnvironment())
            .bindOrCreate("memberlist.requests", MemberlistRequestsProperties.class);
    var ownership = SingletonSupplier.of(() -> context.getBean(NodeOwnership.class));
    return new NodeRequests(
        features.node(),
        properties.toLimits(),
        MemberlistRequestsProperties.SETTINGS,
        application -> ownership.obtain().ownersOf(application),
        context);
  }

  @Bean
  @Lazy
  ClusterRequests memberlistClusterRequests(NodeRequests node) {
    return new RequestSender(node, node.limits().timeout());
  }
}
