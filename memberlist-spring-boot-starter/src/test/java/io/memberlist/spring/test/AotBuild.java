package io.memberlist.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.AnnotationConfigRegistry;
import org.springframework.context.aot.ContextAotProcessor;
import org.springframework.context.support.GenericApplicationContext;

/** An application that is built ahead of time, as Boot's build plugins do it. */
public final class AotBuild {

  private final Path sources;
  private final Path classes;
  private final String initializer;
  private final RuntimeHints hints;

  private AotBuild(Path sources, Path classes, String initializer, RuntimeHints hints) {
    this.sources = sources;
    this.classes = classes;
    this.initializer = initializer;
    this.hints = hints;
  }

  /** Generates the code of one in an empty folder. */
  public static AotBuild of(Path folder, List<String> properties, Class<?>... configurations) {
    return of(folder, new AnnotationConfigApplicationContext(), properties, configurations);
  }

  /** Generates the code of one with the given context, such as that of a web server. */
  public static <C extends GenericApplicationContext & AnnotationConfigRegistry> AotBuild of(
      Path folder, C context, List<String> properties, Class<?>... configurations) {
    TestPropertyValues.of(properties).applyTo(context);
    context.register(configurations);
    var sources = folder.resolve("sources");
    var classes = folder.resolve("classes");
    var settings =
        Processor.Settings.builder()
            .sourceOutput(sources)
            .resourceOutput(folder.resolve("resources"))
            .classOutput(classes)
            .groupId("org.example")
            .artifactId("application")
            .build();
    var processor = new Processor(settings, context);
    var initializer = processor.process().canonicalName();
    return new AotBuild(sources, classes, initializer, Objects.requireNonNull(processor.hints));
  }

  /** Takes a context instead of an application that has to be started. */
  private static final class Processor extends ContextAotProcessor {
    private final GenericApplicationContext context;
    private @Nullable RuntimeHints hints;

    Processor(Settings settings, GenericApplicationContext context) {
      super(AotBuild.class, settings);
      this.context = context;
    }

    @Override
    protected GenericApplicationContext prepareApplicationContext(Class<?> application) {
      return context;
    }

    @Override
    protected void writeHints(RuntimeHints hints) {
      this.hints = hints;
    }
  }

  /** What native code has to know. */
  public RuntimeHints hints() {
    return hints;
  }

  /**
   * Calls a static method with what was generated, where that and everything else is of one class
   * loader: generated code uses members that only their own packages see.
   *
   * @param <T> of the JDK
   */
  public <T> T run(Class<?> type, String method) throws Exception {
    return run(type, method, result -> {});
  }

  /** Like {@link #run(Class, String)}, and uses the result while its class loader is open. */
  @SuppressWarnings("unchecked")
  public <T> T run(Class<?> type, String method, Consumer<T> use) throws Exception {
    compile();
    var before = Thread.currentThread().getContextClassLoader();
    try (var loader = new URLClassLoader(everything(), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      var parameter = loader.loadClass(ApplicationContextInitializer.class.getName());
      var built = loader.loadClass(initializer).getDeclaredConstructor().newInstance();
      var result =
          (T) loader.loadClass(type.getName()).getMethod(method, parameter).invoke(null, built);
      use.accept(result);
      return result;
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /** Compiles the generated code, and fails if it does not compile. */
  public void compile() throws IOException {
    Files.createDirectories(classes);
    var arguments =
        new ArrayList<>(List.of("-d", classes.toString(), "-proc:none", "-nowarn", "-Xlint:none"));
    try (var files = Files.walk(sources)) {
      files.filter(Files::isRegularFile).forEach(source -> arguments.add(source.toString()));
    }
    var compiler = ToolProvider.getSystemJavaCompiler();
    assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new))).isZero();
  }

  private URL[] everything() throws IOException {
    var urls = new ArrayList<URL>(List.of(classes.toUri().toURL()));
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }
}
