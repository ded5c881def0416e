package io.memberlist.spring.internal.ui;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Puts the files of the live page into a native image. */
final class PageRuntimeHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    // Spring 6 takes one star for any depth, and Spring 7 needs two, which Spring 6 accepts too.
    hints.resources().registerPattern("io/memberlist/spring/ui/page/**");
  }
}
