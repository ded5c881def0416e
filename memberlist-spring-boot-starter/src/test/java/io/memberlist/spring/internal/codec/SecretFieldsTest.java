package io.memberlist.spring.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.memberlist.Memberlist;
import io.memberlist.cluster.request.Answer;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.node.NodeDecorator;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.Mappers;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;
import org.springframework.test.util.ReflectionTestUtils;

/** Checks what the manual says about keeping a field from the other members. */
class SecretFieldsTest {

  record Account(String name, String password, @JsonIgnore String pin) {}

  @JsonIgnoreProperties("password")
  interface WithoutPassword {}

  @ClusterEvent("account-opened")
  record Opened(Account account) {}

  @ClusterRequest("account-check")
  record Check(Account account) implements Question<Void> {}

  @ClusterRequest("account-lookup")
  record Lookup() implements Question<Opened> {}

  /** The other member's classes have every field, so they show whatever has travelled. */
  record Seen(String name, String password, String pin) {}

  @ClusterEvent("account-opened")
  record SeenOpened(Seen account) {}

  @ClusterRequest("account-check")
  record SeenCheck(Seen account) implements Question<Void> {}

  @ClusterRequest("account-lookup")
  record SeenLookup() implements Question<SeenOpened> {}

  private static final Account ACCOUNT = new Account("ada", "secret", "1234");

  static class Owner {
    @ClusterRequestHandler
    Opened answer(Lookup question) {
      return new Opened(ACCOUNT);
    }
  }

  static class Other {
    final List<Seen> seen = new CopyOnWriteArrayList<>();

    @EventListener
    void on(SeenOpened event) {
      seen.add(event.account());
    }

    @ClusterRequestHandler
    void check(SeenCheck question) {
      seen.add(question.account());
    }
  }

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(1).started();

  @Test
  @SuppressWarnings("unchecked")
  void aMixInOrAnAnnotationHidesAFieldOfAnEventAQuestionAndAnAnswer() {
    var mapper = Mappers.withMixIn(Account.class, WithoutPassword.class);
    String ownForm = ReflectionTestUtils.invokeMethod(mapper, "writeValueAsString", ACCOUNT);
    assertThat(ownForm).doesNotContain("secret");
    var owner =
        instance("owner", Owner.class).withBean((Class<Object>) mapper.getClass(), () -> mapper);
    var other = instance("other", Other.class);

    owner.run(a ->
        other.run(b -> {
          var address = b.getBean(Memberlist.class).localNode().addressText();
          a.getBean(Memberlist.class).join(List.of(address));
          cluster.advance(Duration.ofSeconds(2));

          a.getBean(ClusterEventPublisher.class).publish(new Opened(ACCOUNT));
          var checked =
              a.getBean(ClusterRequests.class)
                  .ask(cluster.node("other").memberlist().localNode(), new Check(ACCOUNT));
          var answer =
              b.getBean(ClusterRequests.class)
                  .ask(cluster.node("owner").memberlist().localNode(), new SeenLookup());
          cluster.advance(Duration.ofSeconds(2));

          var travelled = new Seen("ada", null, null);
          assertThat(checked).isCompleted();
          assertThat(b.getBean(Other.class).seen).containsExactly(travelled, travelled);
          assertThat(answer)
              .isCompletedWithValue(new Answer.Value<>("owner", new SeenOpened(travelled)));
        }));
  }

  private ApplicationContextRunner instance(String name, Class<?> bean) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class,
                MemberlistClusterEventsAutoConfiguration.class,
                MemberlistRequestsAutoConfiguration.class))
        .withBean(NodeDecorator.class, () -> real -> cluster.add(real.config()).memberlist())
        .withBean(bean)
        .withPropertyValues(
            "memberlist.name=" + name,
            "memberlist.trusted-network=true",
            "memberlist.leave.enabled=false");
  }
}
