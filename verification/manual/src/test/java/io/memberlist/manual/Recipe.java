package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.context.ApplicationContext;

/** The classes of one Java block of the manual, compiled as it is printed. */
record Recipe(URLClassLoader loader) implements AutoCloseable {

  /** Compiles the block that declares the class of this name. */
  static Recipe compile(String name, Path folder) throws IOException {
    return compile(name, folder, UnaryOperator.identity());
  }

  /** Compiles that block after an edit, such as one that shortens a period. */
  static Recipe compile(String name, Path folder, UnaryOperator<String> edit) throws IOException {
    var text =
        Pages.blocks("java").stream()
            .filter(block -> block.text().contains("class " + name))
            .map(block -> block.text().replace("\nclass ", "\nstatic class "))
            .map(edit)
            .findFirst()
            .orElseThrow();
    assertThat(Javac.errors(List.of(SnippetsTest.source("Page", text)), folder)).isEmpty();
    return new Recipe(new URLClassLoader(new URL[] {folder.toUri().toURL()}));
  }

  /** Makes one cluster of the two instances that run a recipe. */
  static void join(ApplicationContext one, ApplicationContext other) {
    var seed = other.getBean(Memberlist.class).localNode().addressText();
    one.getBean(Memberlist.class).join(List.of(seed));
  }

  Class<?> type(String name) throws ClassNotFoundException {
    return loader.loadClass("Page$" + name);
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
