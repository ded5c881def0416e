package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The snippets of the pages on testing compile; the long ones are tests that run. */
class TestingPageTest {

  private static final String PAGE = "reference/testing.md";
  private static final String BEGIN = "// tag::example[]\n";
  private static final String END = "// end::example[]";

  private static final String IMPORTS =
      """
      import static io.memberlist.spring.test.MemberlistEvents.*;
      import static org.assertj.core.api.Assertions.*;
      import static org.awaitility.Awaitility.*;
      import io.memberlist.*;
      import io.memberlist.spring.event.*;
      import io.memberlist.spring.test.*;
      import io.memberlist.test.*;
      import io.memberlist.test.transport.*;
      import io.memberlist.transport.*;
      import java.time.*;
      import org.junit.jupiter.api.*;
      import org.springframework.beans.factory.annotation.*;
      import org.springframework.boot.builder.*;
      import org.springframework.boot.test.context.*;
      """;

  /** What the reader has. */
  private static final String READERS =
      """
      class MyTransport { static TransportFactory factory() { return null; } }
      class TestedApplication {}
      """;

  @TempDir private Path folder;

  @Test
  void theSnippetsCompile() {
    var sources = new ArrayList<String>();
    for (var block : Pages.blocks("java")) {
      var text = block.text();
      if (block.page().equals(PAGE)
          && !text.contains("FeatureFlags")
          && !text.startsWith("import ")) {
        sources.add(IMPORTS + "class Snippet" + sources.size() + " {\n" + READERS + text + "}\n");
      }
    }

    assertThat(sources).hasSizeGreaterThan(2);
    assertThat(Javac.errors(sources, folder)).isEmpty();
  }

  @Test
  void theTestsWithASecondInstanceRunAndHaveTenLinesEach() {
    var source = Pages.read(Path.of("src/test/java/example/shop/ShopTest.java"));
    var tests =
        Pages.blocks("java").stream()
            .filter(block -> block.page().equals("testing.md") && block.text().startsWith("@Test"))
            .map(Pages.Block::text);

    assertThat(tests)
        .hasSize(4)
        .allSatisfy(test -> {
          assertThat(source).contains(test.indent(2).replaceAll("(?m)^ +$", ""));
          assertThat(test.lines()).hasSizeLessThanOrEqualTo(10);
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "memberlist-test/src/test/java/example/FeatureFlagsTest.java",
        "memberlist-spring-boot-starter-test/src/test/java/io/memberlist/spring/test/app/TwoApplicationsTest.java"
      })
  void thePageShowsTheExampleThatRuns(String file) {
    var source = Pages.read(Pages.ROOT.resolve(file));
    var example = source.substring(source.indexOf(BEGIN) + BEGIN.length(), source.indexOf(END));

    // An example that begins with its class ends before that class does.
    var end = example.contains("\nclass ") ? "\n}\n```\n" : "\n```\n";

    assertThat(example).contains("@Test");
    assertThat(Pages.read(PAGE))
        .contains("```java\n" + example.stripTrailing().stripIndent() + end);
  }
}
