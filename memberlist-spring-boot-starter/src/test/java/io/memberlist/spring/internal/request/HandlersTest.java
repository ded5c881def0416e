package io.memberlist.spring.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.request.Shop.Confirm;
import io.memberlist.spring.internal.request.Shop.GetPrices;
import io.memberlist.spring.internal.request.Shop.Survey;
import io.memberlist.spring.internal.request.Shop.WhoAsks;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.AotBuild;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.unit.DataSize;
import reactor.core.publisher.Flux;

/** Which methods are found, and which configurations fail the start. */
@Tag("sockets")
class HandlersTest {

  @Test
  void anApplicationThatNeitherAsksNorAnswersNeedsNoKeyAndCreatesNothing() {
    Shop.RUNNER.run(context -> {
      assertThat(context.getBeanFactory().getSingletonNames())
          .contains("memberlist")
          .filteredOn(name -> !name.endsWith("AutoConfiguration")) // the scan
          .noneMatch(name -> name.contains("Requests"));
      // A name that is in use cannot be opened.
      context.getBean(Memberlist.class).channel("memberlist.requests", (from, bytes) -> {});
    });
  }

  interface Greeter {
    @ClusterRequestHandler
    String greet(WhoAsks request);
  }

  static class Counting {
    @ClusterRequestHandler
    int count(Survey request) {
      return 1;
    }
  }

  static class Confirming {
    @ClusterRequestHandler
    void confirm(Confirm request) {}
  }

  static class Proxied {
    @Bean
    Greeter greeter() {
      Greeter target = request -> "hello";
      return proxy(target, call -> call.proceed() + " through the proxy");
    }

    @Bean
    @Lazy
    Counting counting() {
      return proxy(new Counting(), call -> (int) call.proceed() + 1);
    }

    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    Confirming confirming() {
      return new Confirming();
    }
  }

  @SuppressWarnings("unchecked")
  private static <T> T proxy(T target, MethodInterceptor advice) {
    var factory = new ProxyFactory(target);
    factory.addAdvice(advice);
    return (T) factory.getProxy();
  }

  @Test
  void proxiedLazyAndScopedBeansAnswerThroughTheirProxies() {
    Shop.RUNNER
        .withUserConfiguration(Proxied.class)
        .run(context -> {
          var requests = context.getBean(ClusterRequests.class);

          assertThat(requests.askAll(new WhoAsks()).join().values())
              .containsValue("hello through the proxy");
          assertThat(requests.askAll(new Survey()).join().values()).containsValue(2);
          assertThat(requests.askAll(new Confirm(false)).join().isComplete()).isTrue();
        });
  }

  @Test
  void aSecondHandlerOfATypeFailsTheStart() {
    Shop.RUNNER
        .withBean("one", Counting.class)
        .withBean("two", Counting.class)
        .run(context ->
            assertThat(context.getStartupFailure())
                .hasMessageContainingAll(
                    "'survey' can have only one handler", "bean 'one'", "bean 'two'"));
  }

  @Test
  void limitsOutOfRangeAreAllNamed() {
    var properties = new MemberlistRequestsProperties();
    assertThat(properties.toLimits()).isEqualTo(RequestLimits.DEFAULT);
    properties.setTimeout(Duration.ofSeconds(61));
    properties.setMaxOpen(0);
    properties.setMaxSize(DataSize.ofGigabytes(4));
    properties.setHandlers(257);

    assertThatExceptionOfType(InvalidMemberlistPropertyException.class)
        .isThrownBy(properties::toLimits)
        .withMessageContainingAll(
            MemberlistRequestsProperties.SETTINGS.values().toArray(String[]::new));
  }

  record Nameless() implements Question<Void> {}

  @ClusterRequest("answerless")
  record Answerless() {}

  @ClusterRequest("threads")
  record GetThread() implements Question<Thread> {}

  @ClusterRequest("threads")
  record GetThreads() implements Question<List<Thread>> {}

  @SuppressWarnings("unused")
  static class Wrong {
    void noParameter() {}

    void secondParameter(Confirm request, int other) {}

    static void isStatic(Confirm request) {}

    final void isFinal(Confirm request) {}

    private void isPrivate(Confirm request) {}

    void nameless(Nameless request) {}

    void answerless(Answerless request) {}

    void noResult(WhoAsks request) {}

    CompletableFuture<List<String>> otherResult(GetPrices request) {
      return new CompletableFuture<>();
    }

    Flux<String> flux(WhoAsks request) {
      return Flux.empty();
    }

    Thread noCodec(GetThread request) {
      return Thread.currentThread();
    }

    List<Thread> generic(GetThreads request) {
      return List.of();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "noParameter, must take the request",
    "secondParameter, must take the request",
    "isStatic, must not be static",
    "isFinal, must not be final",
    "isPrivate, Switch its visibility",
    "nameless, needs @ClusterRequest",
    "answerless, must implement Question",
    "noResult, is answered by java.lang.String",
    "otherResult, is answered by java.util.List<io.memberlist.spring.internal.request.Shop$Price>",
    "flux, is answered by java.lang.String",
    "noCodec, no ClusterEventCodec can write java.lang.Thread",
    "generic, wrap it in a record"
  })
  void aWrongSignatureIsRefusedWithTheReason(String name, String reason) {
    var method =
        Arrays.stream(Wrong.class.getDeclaredMethods())
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow();
    var bean = proxy(new Wrong(), call -> call.proceed());
    try (var context = new GenericApplicationContext()) {
      context.registerBean(MemberlistProperties.class);
      context.refresh();
      var node = Memberlist.of(Config.lan().name("a").build());
      var requests =
          new NodeRequests(
              node,
              RequestLimits.DEFAULT,
              MemberlistRequestsProperties.SETTINGS,
              application -> null,
              context);

      assertThatIllegalStateException()
          .isThrownBy(() -> requests.register("wrong", bean, method))
          .withMessageContainingAll("Wrong." + name + " of bean 'wrong'", reason);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @AutoConfigurationPackage
  @ImportAutoConfiguration({
    MemberlistAutoConfiguration.class,
    MemberlistRequestsAutoConfiguration.class
  })
  static class Application {
    @Bean
    Counting counting() {
      return new Counting();
    }
  }

  @Tag("long")
  @Test
  void aNativeImageCanCallHandlersAndBindWhatIsOnlyAsked(@TempDir Path folder) throws Exception {
    var hints = AotBuild.of(folder, List.of(), Application.class).hints();

    assertThat(hints.reflection().getTypeHint(Counting.class).methods())
        .anyMatch(method -> method.getName().equals("count"));
    assertThat(
            List.of(
                Survey.class,
                GetPrices.class,
                Shop.Price.class,
                MemberlistRequestsProperties.class))
        .allMatch(type -> reflection().onType(type).test(hints));
  }
}
