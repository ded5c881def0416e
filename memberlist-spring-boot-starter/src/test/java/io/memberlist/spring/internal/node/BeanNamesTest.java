package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.test.AllFeatures;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.event.EventListener;
import org.springframework.core.type.AnnotationMetadata;

/** With all features on, an application may give its beans the names that come to mind first. */
@Tag("boot")
@Tag("sockets")
class BeanNamesTest {

  private static final List<String> NAMES =
      List.of(
          "memberlistConfig",
          "memberlistConfiguration",
          "memberlistService",
          "memberlistListener",
          "memberlistEventListener",
          "memberlistEvents",
          "memberlistSeeds",
          "memberlistController",
          "memberlistManager",
          "memberlistRunner");

  static class OwnBean {
    final Set<String> joined = ConcurrentHashMap.newKeySet();

    @EventListener
    void joined(NodeJoinedEvent event) {
      joined.add(event.getNode().name());
    }
  }

  static class OwnBeans implements ImportBeanDefinitionRegistrar {
    @Override
    public void registerBeanDefinitions(AnnotationMetadata owner, BeanDefinitionRegistry registry) {
      NAMES.forEach(
          name -> registry.registerBeanDefinition(name, new RootBeanDefinition(OwnBean.class)));
    }
  }

  @Import(OwnBeans.class)
  static class TakesTheNames {}

  static class TakesNoName {}

  @ParameterizedTest(name = "overriding allowed: {0}")
  @ValueSource(booleans = {false, true})
  void itsBeansAndTheStarterBothWork(boolean overriding) {
    try (var seed = AllFeatures.start(TakesNoName.class, "memberlist.name=seed");
        var application =
            AllFeatures.start(
                TakesTheNames.class,
                "memberlist.join.seeds=" + seed.seed(),
                "spring.main.allow-bean-definition-overriding=" + overriding)) {
      for (var name : NAMES) {
        var bean = application.context().getBean(name, OwnBean.class);
        Nodes.await().untilAsserted(() -> assertThat(bean.joined).as(name).contains("seed"));
      }
      assertThat(application.get("/actuator/memberlist/members").text()).contains("\"seed\"");
      assertThat(beansOfStarter(application))
          .as("no bean of the starter has backed off")
          .containsExactlyInAnyOrderElementsOf(beansOfStarter(seed));
    }
  }

  private static List<String> beansOfStarter(TestApplication application) {
    var context = application.context();
    return Stream.of(context.getBeanDefinitionNames())
        .filter(name -> name.startsWith("memberlist") && !context.isTypeMatch(name, OwnBean.class))
        .toList();
  }
}
