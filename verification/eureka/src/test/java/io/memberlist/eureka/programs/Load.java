package io.memberlist.eureka.programs;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * Calls the service {@code load.target} at a fixed rate, however long earlier calls take. It prints
 * {@code call START MILLIS ANSWER} for each, and {@code listed COUNT} once a second.
 */
@ConditionalOnProperty("load.target")
@RestController
public class Load {

  /** A call that has no answer by then is lost, unless {@code load.deadline} gives it longer. */
  public static final int DEADLINE_SECONDS = 5;

  private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(2);
  private final ExecutorService calls = Executors.newCachedThreadPool();

  @Value("${load.target}")
  private String target;

  @Value("${load.rate}")
  private int rate;

  @Value("${load.deadline:" + DEADLINE_SECONDS + "}")
  private int deadlineSeconds;

  /**
   * The builder of docs/calls.md, whose time-outs are optional here. It names the HTTP library,
   * because Eureka would otherwise bring one that retries.
   */
  @Bean(defaultCandidate = false)
  @Scope("prototype")
  @LoadBalanced
  static RestClient.Builder balanced(
      RestClientBuilderConfigurer boot,
      HttpClientSettings settings,
      @Value("${load.timeouts:false}") boolean timeouts) {
    var timed = settings.withTimeouts(Duration.ofMillis(500), Duration.ofSeconds(1));
    var requests = ClientHttpRequestFactoryBuilder.jdk().build(timeouts ? timed : settings);
    return boot.configure(RestClient.builder()).requestFactory(requests);
  }

  @EventListener
  void begin(ApplicationReadyEvent event) {
    var beans = event.getApplicationContext();
    var client = beans.getBean("balanced", RestClient.Builder.class).build();
    var registry = beans.getBean(DiscoveryClient.class);
    clock.scheduleAtFixedRate(() -> call(client), 0, 1000 / rate, MILLISECONDS);
    clock.scheduleAtFixedRate(
        () -> System.out.println("listed " + registry.getInstances(target).size()), 0, 1, SECONDS);
  }

  private void call(RestClient client) {
    long start = System.currentTimeMillis();
    CompletableFuture.supplyAsync(
            () -> client.get().uri("http://" + target + "/who").retrieve().body(String.class),
            calls)
        .orTimeout(deadlineSeconds, SECONDS)
        .exceptionally(failure -> "lost " + NestedExceptionUtils.getMostSpecificCause(failure))
        .thenAccept(answer ->
            System.out.println(
                "call " + start + " " + (System.currentTimeMillis() - start) + " " + answer));
  }

  /** An instance that is about to stop takes on no more work, and finishes what it has. */
  @PostMapping("/finish")
  void finish() throws InterruptedException {
    clock.shutdown();
    clock.awaitTermination(deadlineSeconds, SECONDS);
    calls.shutdown();
    calls.awaitTermination(2L * deadlineSeconds, SECONDS);
  }
}
