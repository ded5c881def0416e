package io.memberlist.spring.internal.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;

class PageRuntimeHintsTest {

  @Test
  void aNativeImageGetsTheFilesAtEveryDepth() {
    var hints = new RuntimeHints();
    new PageRuntimeHints().registerHints(hints, null);

    var resources = RuntimeHintsPredicates.resource();
    var page = "io/memberlist/spring/ui/page/";
    assertThat(resources.forResource(page + "index.html")).accepts(hints);
    assertThat(resources.forResource(page + "lib/lit-html/directives/repeat.js")).accepts(hints);
  }
}
