package io.memberlist.twins.runner;

import io.memberlist.Node;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answers;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

/** What a program would do in place of the starter's beans, if it only ever had one instance. */
@Configuration(proxyBeanMethods = false)
class StandIns {

  @Bean
  ClusterEventPublisher publisher(ApplicationEventPublisher spring) {
    return event -> {
      Runnable publish = () -> spring.publishEvent(event);
      if (TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(new AfterCommit(publish));
      } else {
        publish.run();
      }
      return "id";
    };
  }

  /** Spring's own publisher is called as {@code @TransactionalEventListener} would be. */
  private record AfterCommit(Runnable action) implements TransactionSynchronization {
    @Override
    public void afterCommit() {
      action.run();
    }
  }

  @Bean
  ReactiveClusterEventPublisher reactivePublisher(ClusterEventPublisher publisher) {
    return only(
        ReactiveClusterEventPublisher.class,
        "publish",
        event -> Mono.fromCallable(() -> publisher.publish(event)));
  }

  @Bean
  Ownership ownership() {
    return only(Ownership.class, "isMine", _ -> true);
  }

  @Bean
  DiscoveryClient discovery(Environment environment) {
    return new DiscoveryClient() {
      @Override
      public List<ServiceInstance> getInstances(String service) {
        int port = environment.getRequiredProperty("local.server.port", Integer.class);
        return List.of(new DefaultServiceInstance("this", service, "127.0.0.1", port, false));
      }

      @Override
      public List<String> getServices() {
        return List.of(environment.getRequiredProperty("spring.application.name"));
      }

      @Override
      public String description() {
        return "this instance";
      }
    };
  }

  /** Implements the one method of an interface that programs call. */
  private static <T> T only(Class<T> type, String name, UnaryOperator<Object> body) {
    MethodInterceptor calls =
        call ->
            call.getMethod().getName().equals(name)
                ? body.apply(call.getArguments()[0])
                : call.proceed();
    var factory = new ProxyFactory(type, calls);
    factory.setTarget(new Object());
    return type.cast(factory.getProxy());
  }

  @Bean
  MemberlistCoordinator coordinator() {
    return new MemberlistCoordinator() {
      @Override
      public boolean isCoordinator() {
        return true;
      }

      @Override
      public void runOnce(String job, Instant due, Runnable work) {
        work.run();
      }

      @Override
      public Optional<String> current() {
        throw new UnsupportedOperationException();
      }

      @Override
      public CompletableFuture<Job.Run> runNow(String name) {
        throw new UnsupportedOperationException();
      }

      @Override
      public List<Job> jobs() {
        throw new UnsupportedOperationException();
      }

      @Override
      public Optional<String> peek() {
        throw new UnsupportedOperationException();
      }

      @Override
      public long skipped() {
        throw new UnsupportedOperationException();
      }

      @Override
      public Duration vacancy() {
        throw new UnsupportedOperationException();
      }
    };
  }

  /** Calls the application's own handler. */
  @Bean
  ClusterRequests requests(ApplicationContext context) {
    return new ClusterRequests() {
      @Override
      @SuppressWarnings("unchecked")
      public <A> CompletableFuture<Answers<A>> askAll(Question<A> request) {
        for (var name : context.getBeanDefinitionNames()) {
          for (var method : context.getType(name).getDeclaredMethods()) {
            if (method.isAnnotationPresent(ClusterRequestHandler.class)
                && method.getParameterTypes()[0].isInstance(request)) {
              ReflectionUtils.makeAccessible(method);
              var value = (A) ReflectionUtils.invokeMethod(method, context.getBean(name), request);
              return CompletableFuture.completedFuture(
                  new Answers<>(List.of(new Answer.Value<>("this", value))));
            }
          }
        }
        throw new IllegalArgumentException("no handler of " + request);
      }

      @Override
      public ClusterRequests withTimeout(Duration timeout) {
        return this;
      }

      @Override
      public <A> CompletableFuture<Answers<A>> askAll(String application, Question<A> request) {
        throw new UnsupportedOperationException();
      }

      @Override
      public <A> CompletableFuture<Answer<A>> ask(Node member, Question<A> request) {
        throw new UnsupportedOperationException();
      }

      @Override
      public <A> CompletableFuture<Answer<A>> askOwner(String key, Question<A> request) {
        throw new UnsupportedOperationException();
      }

      @Override
      public <A> CompletableFuture<Answer<A>> askOwner(
          String application, String key, Question<A> request) {
        throw new UnsupportedOperationException();
      }
    };
  }
}
