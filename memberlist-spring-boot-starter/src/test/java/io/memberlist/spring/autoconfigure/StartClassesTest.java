package io.memberlist.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.memberlist.Memberlist;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;

/** What is loaded in the background; with {@code -Dfull -Ddocs=write} the build writes the list. */
class StartClassesTest {

  private static List<String> names() throws IOException {
    return new ClassPathResource(StartClasses.LIST)
        .getContentAsString(StandardCharsets.UTF_8)
        .lines()
        .toList();
  }

  /** An earlier test may have started an application with the starter disabled. */
  @BeforeEach
  void enable() {
    StartClassesSwitch.read(new StandardEnvironment());
  }

  /** A name of old costs nothing, a list of such is of no use. */
  @Test
  void theListIsOfToday() throws Exception {
    assertThat(names())
        .hasSizeGreaterThan(300)
        .doesNotHaveDuplicates()
        .contains(
            MemberlistLifecycle.class.getName(), "io.memberlist.internal.driver.ThreadedSession");
    assertThat(names())
        .filteredOn(name -> !ClassUtils.isPresent(name, getClass().getClassLoader()))
        .hasSizeLessThan(names().size() / 10);
  }

  /** As a web application with the actuator loads them, whose start is measured as well. */
  @Test
  @Tag("long")
  void theListIsWhatAStartLoads(@TempDir Path folder) throws Exception {
    var log = folder.resolve("classes.log");
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command = new ArrayList<>(List.of(java, "-Xlog:class+load:file=" + log, "-cp"));
    command.add(System.getProperty("java.class.path"));
    command.add("-Dspring.backgroundpreinitializer.ignore=true");
    command.add("-Dspring.getenv.ignore=true");
    command.addAll(
        List.of(
            Application.class.getName(),
            "--server.port=0",
            "--spring.docker.compose.enabled=false"));
    for (var property : Nodes.LOOPBACK) {
      command.add("--" + property);
    }
    var output = folder.resolve("output").toFile();
    var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output);
    assertThat(process.start().waitFor()).as(Files.readString(output.toPath())).isZero();

    List<String> loaded;
    try (var lines = Files.lines(log)) {
      loaded = lines.flatMap(line -> LOADED.matcher(line).results()).map(r -> r.group(1)).toList();
    }
    if ("write".equals(System.getProperty("docs"))) {
      Files.write(Path.of("src", "main", "resources").resolve(StartClasses.LIST), loaded);
    } else {
      var missing = new ArrayList<>(loaded);
      missing.removeAll(names());
      assertThat(missing).as("run this test with -Ddocs=write").hasSizeLessThan(loaded.size() / 10);
    }
  }

  /**
   * Neither lambdas and proxies nor what belongs to Spring Cloud, containers, the page or this
   * test.
   */
  private static final Pattern LOADED =
      Pattern.compile(
          "\\] ((?:io\\.memberlist\\."
              + "(?!spring\\.(?:ui|discovery|autoconfigure\\.(?:cloud|docker|ui))\\.)"
              + "|org\\.msgpack\\.)(?:(?!Lambda|\\$Proxy|\\$\\$|Test)[\\w.$])+) source: ");

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    public static void main(String[] arguments) {
      SpringApplication.run(Application.class, arguments);
      Runtime.getRuntime().halt(0); // what only a shutdown needs must not delay the start
    }
  }

  @Test
  void bootLoadsThem() {
    assertThat(
            SpringFactoriesLoader.forDefaultResourceLocation().load(BackgroundPreinitializer.class))
        .hasAtLeastOneElementOfType(StartClasses.class);
  }

  @Configuration(proxyBeanMethods = false)
  static class Empty {}

  @ParameterizedTest
  @CsvSource({"true, true", "false, false", "off, false", "perhaps, false", "${unknown}, false"})
  void onlyAnEnabledStarterLoadsThem(String enabled, boolean loads) throws Exception {
    var asked = new ArrayList<String>();
    var loader =
        new ClassLoader(getClass().getClassLoader()) {
          @Override
          public Class<?> loadClass(String name) throws ClassNotFoundException {
            asked.add(name);
            throw new ClassNotFoundException(name);
          }
        };
    var application = new SpringApplication(Empty.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.run("--memberlist.enabled=" + enabled).close();

    new StartClasses(loader).preinitialize();

    assertThat(asked).isEqualTo(loads ? names() : List.of());
  }

  /** Most of the starter's classes cannot be verified without Spring. */
  @Test
  void whatNeedsALibraryThatIsNotThereIsLeftOut() throws Exception {
    var ours = new URL[] {location(StartClasses.class), location(Memberlist.class)};
    try (var loader = new URLClassLoader(ours, ClassLoader.getPlatformClassLoader())) {
      assertThatNoException().isThrownBy(() -> new StartClasses(loader).preinitialize());
    }
  }

  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }
}
