package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the word "unrestricted" opens the operations, although Spring Boot has other ways. */
@Tag("boot")
@Tag("sockets")
class EndpointAccessTest {

  private static final String ROOT = "/actuator/memberlist";
  private static final String ENABLED = "management.endpoint.memberlist.enabled=true";
  private static final String REMEDY = "management.endpoint.memberlist.access=unrestricted";

  private static TestApplication start(String property, String other) {
    return TestApplication.startLean(
        property,
        other,
        "memberlist.tags.colour=blue",
        "spring.jmx.enabled=true",
        "management.endpoints.jmx.domain=endpoint-access-test",
        "management.endpoints.jmx.exposure.include=memberlist",
        "management.endpoints.web.exposure.include=memberlist");
  }

  private static Object call(TestApplication application, String operation, Object... arguments)
      throws JMException {
    var name = new ObjectName("endpoint-access-test:type=Endpoint,name=Memberlist");
    var server = application.context().getBean(MBeanServer.class);
    return server.invoke(name, operation, arguments, new String[arguments.length]);
  }

  @ParameterizedTest
  @ValueSource(strings = {ENABLED, "management.endpoints.enabled-by-default=true"})
  void anEndpointThatIsMerelyEnabledIsReadOnly(String property) throws JMException {
    try (var application = start(property, "memberlist.name=a")) {
      assertThat(application.get(ROOT + "/members").status()).isEqualTo(200);
      assertThat(call(application, "section", "members", null)).isNotNull();

      assertThat(
              List.of(
                  application.post(ROOT + "/leave", "{}"),
                  application.post(ROOT + "/jobs/billing", "{}"),
                  application.post(ROOT + "/tags/colour", "{\"value\":\"red\"}"),
                  application.delete(ROOT + "/tags/colour")))
          .allMatch(refusal -> refusal.status() == 405 && refusal.text().contains(REMEDY));
      assertThatThrownBy(() -> call(application, "operate", "leave", null, null, null, null))
          .hasMessageContaining(REMEDY);
      assertThatThrownBy(() -> call(application, "change", "tags", "colour", "red"))
          .hasMessageContaining(REMEDY);
      assertThatThrownBy(() -> call(application, "remove", "tags", "colour"))
          .hasMessageContaining(REMEDY);

      assertThat(application.memberlist().status()).isEqualTo(Memberlist.Status.RUNNING);
      assertThat(application.memberlist().localNode().tags()).containsEntry("colour", "blue");
    }
  }

  @Test
  void theDefaultOfAllEndpointsOpensItToo() throws JMException {
    try (var application = start(ENABLED, "management.endpoints.access.default=unrestricted")) {
      assertThat(application.delete(ROOT + "/tags/colour").status()).isEqualTo(204);
      call(application, "change", "tags", "colour", "red");

      assertThat(application.memberlist().localNode().tags()).containsEntry("colour", "red");
    }
  }
}
