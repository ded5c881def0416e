package io.memberlist.twins.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;

/**
 * A program that is about its exit or a signal. It runs in a real process without the starter and
 * in one with it, where it cannot tell that it is tested. Both must write the same {@link Journal}
 * and the same lines above INFO, and exit with the same code.
 */
public final class Launch {

  /** What ends the process. */
  public enum End {
    /** Its main method returns, and no thread keeps the JVM running. */
    RETURN,
    /** Its main method calls {@code System.exit(SpringApplication.exit(context))}. */
    EXIT,
    /** It gets SIGTERM once it has started, and its journal has an entry. */
    SIGNAL
  }

  private static final String STARTED = "started";

  /** What a JVM needs on some system. Any other variable could configure the application. */
  private static final String KEPT_VARIABLES = "(?i)PATH|SystemRoot|TE?MP|TMPDIR";

  private final Blueprint blueprint;
  private final Map<String, String> variables = new HashMap<>();
  private final Set<Allowed> allowed = EnumSet.noneOf(Allowed.class);

  private Launch(Blueprint blueprint) {
    this.blueprint = blueprint;
  }

  /** Returns a program of this bean or configuration, with these libraries. */
  public static Launch of(Class<?> bean, Library... libraries) {
    var launch = new Launch(new Blueprint(bean));
    launch.blueprint.libraries.addAll(List.of(libraries));
    return launch;
  }

  /** Sets properties of the form {@code name=value}. */
  public Launch set(String... properties) {
    blueprint.properties.addAll(List.of(properties));
    return this;
  }

  /** Sets an environment variable. */
  public Launch variable(String name, String value) {
    variables.put(name, value);
    return this;
  }

  /** Admits a difference that other programs must not show. */
  public Launch allow(Allowed difference) {
    allowed.add(difference);
    return this;
  }

  /** Fails if the two processes differ. */
  public void compare(End end) throws IOException {
    var plain = run(Twin.PLAIN, end);
    assertThat(plain).as("the lines %s", Twin.PLAIN).anyMatch(line -> line.startsWith("did: "));
    assertThat(run(Twin.ONE, end))
        .as("the lines %s", Twin.ONE)
        .containsExactlyInAnyOrderElementsOf(plain);
  }

  private List<String> run(Twin twin, End end) throws IOException {
    var process = builder(twin, end).start();
    var unused =
        process
            .onExit()
            .orTimeout(Time.PATIENCE.multipliedBy(5).toSeconds(), TimeUnit.SECONDS)
            .whenComplete((_, _) -> process.toHandle().destroyForcibly());
    var lines = new ArrayList<String>();
    try (var output = process.inputReader(StandardCharsets.UTF_8)) {
      boolean signalled = false;
      for (String line; (line = output.readLine()) != null; ) {
        if (!Allowed.admits(allowed, twin, Phase.START, line)) {
          lines.add(line);
        }
        if (end == End.SIGNAL && !signalled && lines.contains(STARTED) && lines.size() > 1) {
          signalled =
              process.toHandle().destroy(); // Unlike the process, this keeps its output open.
        }
      }
      lines.add("exit code " + process.onExit().join().exitValue());
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }

  private ProcessBuilder builder(Twin twin, End end) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dstdout.encoding=UTF-8"));
    command.addAll(List.of(Main.class.getName(), twin.name(), end.name()));
    command.add(blueprint.classes.getFirst().getName());
    command.addAll(blueprint.arguments(twin, List.of(), List.of()));
    // What an uncaught exception prints has the starter's proxies in it, and the log has the rest.
    var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().removeIf(name -> !name.matches(KEPT_VARIABLES));
    builder.environment().putAll(variables);
    var classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !new File(entry).getName().startsWith("junit-"));
    builder
        .environment()
        .put("CLASSPATH", classPath.collect(Collectors.joining(File.pathSeparator)));
    return builder;
  }

  /** The process, which prints its journal and its lines above INFO. */
  static final class Main implements Journal {

    public static void main(String[] arguments) throws ClassNotFoundException {
      Warnings.sendTo(System.out::println);
      var classes = List.of(Main.class, Class.forName(arguments[2]));
      var context =
          Blueprint.application(Twin.valueOf(arguments[0]), classes)
              .run(Arrays.copyOfRange(arguments, 3, arguments.length));
      System.out.println(STARTED);
      if (End.valueOf(arguments[1]) == End.EXIT) {
        System.exit(SpringApplication.exit(context));
      }
    }

    @Override
    public void did(Object work) {
      System.out.println("did: " + work);
    }

    @Override
    public void heard(Object news) {
      System.out.println("heard: " + news);
    }
  }
}
