package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** What {@code docs/testing.md} and its reference say about mocks. */
@Tag("long")
@DirtiesContext
@SpringBootTest(
    classes = {Application.Empty.class, MocksTest.Reports.class},
    webEnvironment = SpringBootTest.WebEnvironment.NONE)
@Tag("sockets")
class MocksTest {

  @MockitoBean private MemberlistCoordinator coordinator;

  static class Reports {
    private int sent;

    @RunOnCoordinator(calledOnEveryInstance = true)
    public void send() {
      sent++;
    }

    public int sent() {
      return sent;
    }
  }

  Node member(String name) {
    byte[] address = {127, 0, 0, 1};
    byte[] meta = {};
    return new Node(
        name, address, 7946, meta, NodeState.ALIVE, 1, Instant.EPOCH, Node.Versions.NONE, null);
  }

  @Test
  void onlyARealNodeCanBeWrittenAsJson(@Autowired JsonMapper mapper) {
    var json = mapper.writeValueAsString(member("shop-1"));

    assertThat(mapper.readValue(json, Node.class)).isEqualTo(member("shop-1"));
    assertThatThrownBy(() -> mapper.writeValueAsString(mock(Node.class)))
        .isInstanceOfAny(JacksonException.class, NullPointerException.class);
  }

  @Test
  void aMockedCoordinatorSkipsAnnotatedMethods(@Autowired Reports reports) {
    when(coordinator.isCoordinator()).thenReturn(true);

    reports.send();

    assertThat(reports.sent()).isZero();
  }

  @Test
  void thePageShowsTheMethodThatRuns() {
    var source = Pages.read(Path.of("src/test/java/io/memberlist/manual/MocksTest.java"));

    assertThat(Pages.blocks("java"))
        .filteredOn(block -> block.text().startsWith("Node member("))
        .singleElement()
        .satisfies(block -> assertThat(source).contains(block.text().indent(2)));
  }
}
