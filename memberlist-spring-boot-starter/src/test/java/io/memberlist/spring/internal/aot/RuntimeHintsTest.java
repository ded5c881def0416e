package io.memberlist.spring.internal.aot;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.internal.actuate.EventDescriptor;
import io.memberlist.spring.internal.actuate.MemberDescriptor;
import io.memberlist.spring.internal.actuate.MemberlistDescriptor;
import io.memberlist.spring.internal.actuate.OperationDescriptors;
import io.memberlist.spring.internal.cache.proxies.Intercepted;
import io.memberlist.spring.test.AotBuild;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.OverridingClassLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;

/** What an application that is built ahead of time has to know. */
class RuntimeHintsTest {

  @TempDir private Path folder;

  @Test
  void conditionsOfListenersAndJacksonMayCallEveryEvent() throws ClassNotFoundException {
    var hints = new RuntimeHints();
    new MemberlistRuntimeHints().registerHints(hints, getClass().getClassLoader());
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.addIncludeFilter(new AssignableTypeFilter(ApplicationEvent.class));
    scanner.addIncludeFilter(new AssignableTypeFilter(ReceivedClusterEvent.class));
    var events = scanner.findCandidateComponents("io.memberlist.spring.event");
    events.addAll(scanner.findCandidateComponents("io.memberlist.spring.cluster"));

    assertThat(events).hasSizeGreaterThanOrEqualTo(17);
    for (var event : events) {
      var type = Class.forName(event.getBeanClassName());
      assertThat(
              RuntimeHintsPredicates.reflection()
                  .onType(type)
                  .withMemberCategories(
                      MemberCategory.INVOKE_PUBLIC_METHODS, MemberCategory.INVOKE_DECLARED_METHODS))
          .as(type.getName())
          .accepts(hints);
    }
  }

  @Test
  void aConditionOfAListenerMayNameItsEvent() throws ClassNotFoundException {
    var hints = new RuntimeHints();
    new MemberlistRuntimeHints().registerHints(hints, getClass().getClassLoader());
    var root = Class.forName("org.springframework.context.event.EventExpressionRootObject");

    assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(root, "event"))
        .accepts(hints);
  }

  @Test
  void anEventOrAnswerMayContainANode() {
    var hints = new RuntimeHints();
    new MemberlistRuntimeHints().registerHints(hints, getClass().getClassLoader());

    for (var type : List.of(Node.class, Node.Versions.class)) {
      assertThat(
              RuntimeHintsPredicates.reflection()
                  .onType(type)
                  .withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS))
          .as(type.getName())
          .accepts(hints);
    }
    for (var component : Node.Versions.class.getRecordComponents()) {
      assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(component.getAccessor()))
          .accepts(hints);
    }
  }

  @Test
  void answersOfTheEndpointCanBeWrittenInANativeImage() {
    var hints = AotBuild.of(folder, List.of(), MemberlistAutoConfiguration.class).hints();

    for (var type :
        List.of(
            MemberlistDescriptor.Trouble.class,
            MemberDescriptor.Suspicion.class,
            EventDescriptor.class,
            OperationDescriptors.Failure.class)) {
      assertThat(RuntimeHintsPredicates.reflection().onType(type)).accepts(hints);
    }
  }

  @Test
  void anApplicationWithoutTheActuatorIsProcessedToo() {
    var loader =
        new OverridingClassLoader(
            new FilteredClassLoader("org.springframework.boot.actuate.endpoint")) {
          @Override
          protected boolean isEligibleForOverriding(String name) {
            return name.startsWith(EventDescriptor.class.getPackageName());
          }
        };
    var hints = new RuntimeHints();

    AotServices.factories(loader).load(RuntimeHintsRegistrar.class).stream()
        .filter(registrar -> registrar.getClass().getName().startsWith("io.memberlist"))
        .forEach(registrar -> registrar.registerHints(hints, loader));

    assertThat(RuntimeHintsPredicates.reflection().onType(ReceivedClusterEvent.class))
        .accepts(hints);
  }

  @Test
  void cachesCanBeSharedInANativeImage() {
    var hints = new RuntimeHints();
    AotServices.factories()
        .load(RuntimeHintsRegistrar.class)
        .forEach(each -> each.registerHints(hints, getClass().getClassLoader()));

    assertThat(
            RuntimeHintsPredicates.proxies().forInterfaces(CacheManager.class, Intercepted.class))
        .accepts(hints);
    assertThat(RuntimeHintsPredicates.reflection().onType(SimpleKey.class)).accepts(hints);
  }

  @Test
  void propertiesAreBoundWithoutHintsOfOurs() {
    var hints = AotBuild.of(folder, List.of(), MemberlistAutoConfiguration.class).hints();

    assertThat(
            RuntimeHintsPredicates.reflection()
                .onMethodInvocation(MemberlistProperties.class, "setTags"))
        .accepts(hints);
    assertThat(
            RuntimeHintsPredicates.reflection()
                .onMethodInvocation(MemberlistProperties.Join.Retry.class, "setDelay"))
        .accepts(hints);
  }

  /** An index of spring-context-indexer lists only the application's own classes. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void propertiesThatAreBoundAtFirstUseHaveHints(boolean indexed) throws Exception {
    if (indexed) {
      Files.writeString(
          Files.createDirectory(folder.resolve("META-INF")).resolve("spring.components"),
          "org.example.Shop=org.springframework.stereotype.Component");
    }
    var hints = new RuntimeHints();
    try (var loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      new MemberlistRuntimeHints().registerHints(hints, loader);
    }

    var reflection = RuntimeHintsPredicates.reflection();
    var prefix = "io.memberlist.spring.internal.";
    var ownership = Class.forName(prefix + "ownership.MemberlistOwnershipProperties");
    var requests = Class.forName(prefix + "request.MemberlistRequestsProperties");
    var advice = Class.forName(prefix + "advice.MemberlistAdviceProperties");
    assertThat(reflection.onMethodInvocation(ownership, "setMinMembers")).accepts(hints);
    assertThat(reflection.onMethodInvocation(requests, "setTimeout")).accepts(hints);
    assertThat(reflection.onMethodInvocation(advice, "setEnabled")).accepts(hints);
  }

  @Test
  void processingStartsNoThreadAndNoNode() throws Exception {
    // A thread inherits its creator's group, which sets it apart from those that the nodes of other
    // tests start meanwhile.
    var group = new ThreadGroup("processing");
    var processing =
        new FutureTask<>(() -> AotBuild.of(folder, List.of(), MemberlistAutoConfiguration.class));

    new Thread(group, processing).start();
    processing.get();

    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> group.parentOf(thread.getThreadGroup()))
        .extracting(Thread::getName)
        .noneMatch(name -> name.startsWith("memberlist-"));
  }
}
