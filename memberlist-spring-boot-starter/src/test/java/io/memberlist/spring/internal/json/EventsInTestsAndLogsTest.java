package io.memberlist.spring.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventsInTestsAndLogsTest {

  private static final Node NODE =
      new Node(
          "a",
          new byte[] {10, 0, 0, 7},
          7946,
          new byte[0],
          NodeState.ALIVE,
          1,
          Instant.EPOCH,
          Node.Versions.NONE,
          null);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JoinSucceededEvent     | [contacted=3, attempt=3, rejoin=true]
          JoinFailedEvent        | [attempt=3, failures={seed-1=refused}, nextDelay=PT2S]
          JoinAbandonedEvent     | [attempt=3]
          MemberlistStartedEvent | [address=10.0.0.7:7946]
          MemberlistFailedEvent  | : socket closed]
          OwnershipChangedEvent  | [instances=[a ALIVE inc 1], gained={mail=[5]}, lost={}]
          """)
  void theTextOfAnEventHasItsFacts(String name, String facts) {
    var type = Events.TYPES.stream().filter(each -> each.getSimpleName().equals(name)).findAny();

    assertThat(Events.sample(type.orElseThrow(), mock(Memberlist.class), NODE).toString())
        .startsWith(name + "[")
        .endsWith(facts);
  }

  @Test
  void anEventOfAMockedNodeIsNotLocal() {
    for (var mocked : List.of(mock(Memberlist.class), mock(Memberlist.class, RETURNS_DEEP_STUBS))) {
      assertThat(((NodeEvent) Events.sample(NodeLeftEvent.class, mocked, NODE)).isLocal())
          .isFalse();
    }
  }

  @Test
  @Tag("long")
  void aListenerCompilesWithoutJacksonAndWithoutAWarning(@TempDir Path folder) throws IOException {
    var source = new StringBuilder("class Listener {");
    for (var type : Events.TYPES) {
      var name = type.getName() + (type.getTypeParameters().length == 0 ? "" : "<?>");
      source.append("String on(%s event) { return event.toString(); }".formatted(name));
    }
    var file = Files.writeString(folder.resolve("Listener.java"), source + "}");
    var classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.contains("jackson-"))
            .collect(Collectors.joining(File.pathSeparator));
    var output = new ByteArrayOutputStream();

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                output,
                output,
                "-proc:none",
                "-Xlint:classfile",
                "-Werror",
                "-cp",
                classPath,
                file.toString());

    assertThat(status).as(output::toString).isZero();
  }
}
