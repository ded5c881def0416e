package io.memberlist.spring.autoconfigure;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;

/**
 * Preloads and verifies the classes that a node needs to start, because that is most of its startup
 * time. Runs on Spring Boot's background preinitializer thread, and does nothing if the starter is
 * disabled.
 */
final class StartClasses implements BackgroundPreinitializer {

  /**
   * The resource that lists the classes in order of first use. {@code StartClassesTest} generates
   * it.
   */
  static final String LIST = "META-INF/memberlist/start.classes";

  private final ClassLoader loader;
  private final boolean enabled = StartClassesSwitch.isOn();

  StartClasses() {
    this(StartClasses.class.getClassLoader());
  }

  StartClasses(ClassLoader loader) {
    this.loader = loader;
  }

  @Override
  public void preinitialize() throws IOException {
    if (!enabled) {
      return;
    }
    var list = Objects.requireNonNull(loader.getResourceAsStream(LIST), LIST);
    try (var lines = new BufferedReader(new InputStreamReader(list, StandardCharsets.UTF_8))) {
      for (var name = lines.readLine(); name != null; name = lines.readLine()) {
        load(name);
      }
    }
    // Create a throwaway node as a warm-up, because the first one is the slowest to create.
    var unused = Memberlist.of(Config.lan().name("a").build());
  }

  /** Loads a class. Asking for its constructors makes the JVM verify it without initializing it. */
  private void load(String name) {
    try {
      var unused = Class.forName(name, false, loader).getDeclaredConstructors();
    } catch (ClassNotFoundException | LinkageError e) {
      // The class needs a library that is missing, so the application will not use it either.
    }
  }
}
