package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.memberlist.spring.test.TestApplication;
import java.util.Arrays;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The endpoint as a console for JMX shows it. */
@Tag("sockets")
class EndpointJmxTest {

  private static TestApplication application;

  @BeforeAll
  static void start() {
    application =
        TestApplication.start(
            "memberlist.name=a",
            "memberlist.discovery.enabled=false",
            "spring.jmx.enabled=true",
            "management.endpoints.jmx.domain=endpoint-jmx-test",
            "management.endpoints.jmx.exposure.include=memberlist",
            "management.endpoint.memberlist.access=unrestricted");
  }

  @AfterAll
  static void end() {
    application.close();
  }

  private static MBeanServer server() {
    return application.context().getBean(MBeanServer.class);
  }

  private static ObjectName name() throws JMException {
    return new ObjectName("endpoint-jmx-test:type=Endpoint,name=Memberlist");
  }

  private static Object call(String operation, Object... arguments) throws JMException {
    return server().invoke(name(), operation, arguments, new String[arguments.length]);
  }

  @Test
  void operationsHaveTheNamesAndArgumentsThatPeopleType() throws JMException {
    var operations = server().getMBeanInfo(name()).getOperations();

    assertThat(operations)
        .extracting(MBeanOperationInfo::getName)
        .containsExactlyInAnyOrder("memberlist", "section", "entry", "operate", "change", "remove");
    assertThat(Arrays.stream(operations).flatMap(each -> Arrays.stream(each.getSignature())))
        .extracting(MBeanParameterInfo::getType)
        .containsOnly("java.lang.String", "java.lang.Boolean");
  }

  @Test
  void membersAreShownAndTagsChanged() throws JMException {
    assertThat(call("entry", "members", "a")).asInstanceOf(MAP).containsEntry("name", "a");
    assertThat(call("section", "members", null)).asInstanceOf(MAP).containsOnlyKeys("members");

    call("change", "tags", "edge/colour", "blue");
    assertThat(application.memberlist().localNode().tags()).containsEntry("edge/colour", "blue");

    call("remove", "tags", new String[] {"edge/colour"}); // a list of one is taken as well
    assertThat(application.memberlist().localNode().tags()).doesNotContainKey("edge/colour");
  }

  @Test
  void mapsAndListsKeepTheirForm() throws JMException {
    assertThat(call("section", "advice", null)).asInstanceOf(MAP).containsKey("advice");
    assertThat(call("section", "prometheus", null)).isInstanceOf(List.class);
  }

  @Test
  void timeLimitsAreTexts() {
    assertThatThrownBy(() -> call("operate", "leave", "", "0s", "", null))
        .hasStackTraceContaining("The time limit must be greater than 0.");
    assertThat(application.memberlist().members()).hasSize(1);
  }
}
