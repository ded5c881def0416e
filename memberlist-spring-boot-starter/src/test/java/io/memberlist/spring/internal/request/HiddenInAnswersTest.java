package io.memberlist.spring.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.Question;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Even with Jackson, an answer that is a list does not travel as JSON. */
@ExtendWith(OutputCaptureExtension.class)
class HiddenInAnswersTest {

  private static final String WARNING = "although Jackson's annotations hide that";

  record User(String name, @JsonIgnore String password) {}

  record Users(List<User> all) {}

  @ClusterRequest("list")
  record AskForList() implements Question<List<User>> {}

  @ClusterRequest("record")
  record AskForRecord() implements Question<Users> {}

  @Test
  void aRecordAroundTheListHidesTheComponentThatTheListSendsWithAWarning(CapturedOutput log) {
    var users = List.of(new User("ada", "swordfish"));
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistClusterEventsAutoConfiguration.class))
        .withPropertyValues("memberlist.auto-startup=false")
        .run(
            context -> {
              var json = context.getBean(ClusterEventCodec.class);
              var payloads = new Payloads(List.of(json));

              assertThat(sent(payloads, AskForRecord.class, new Users(users)))
                  .isEqualTo(new Users(List.of(new User("ada", null))));
              assertThat(log).doesNotContain(WARNING);

              assertThat(sent(payloads, AskForList.class, users)).isEqualTo(users);
              assertThat(log).containsSubsequence(User.class.getName(), "[password]", WARNING);
            });
  }

  private static Object sent(Payloads payloads, Class<?> request, Object answer) {
    var codec = payloads.typeOf(request).answer();
    return codec.reader().apply(codec.writer().apply(answer));
  }
}
