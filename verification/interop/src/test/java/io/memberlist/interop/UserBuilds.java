package io.memberlist.interop;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds one small application as users would, with the lines of the README, in a project for each
 * tool and version of Spring Boot. Our jars and POMs come from a repository that has nothing else.
 */
final class UserBuilds {

  private static final Path SOURCE = Path.of("src/test/resources/builds/Shop.java.txt");
  private static final String GROUP = System.getProperty("project.groupId");
  private static final String VERSION = System.getProperty("project.version");
  private static final List<String> MODULES =
      List.of(
          "core",
          "simulator",
          "test",
          "cluster",
          "spring-boot3",
          "spring-boot-ui",
          "spring-boot-starter",
          "spring-boot-starter-test");

  private static final String POM =
      """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId>
        <artifactId>%s</artifactId>
        <version>1</version>
        %s
      </project>
      """;

  private static final String MAVEN_PROJECT =
      """
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>%s</version>
        <relativePath/>
      </parent>
      <dependencies>
        %s
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-web</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-actuator</artifactId>
        </dependency>
      </dependencies>
      """;

  private static final String GRADLE_PROJECT =
      """
      plugins { id 'java' }
      %s
      dependencies {
        implementation platform('org.springframework.boot:spring-boot-dependencies:%s')
        implementation 'org.springframework.boot:spring-boot-starter-json'
        testImplementation 'org.springframework.boot:spring-boot-starter-test'
      }
      tasks.register('classPath') {
        def path = sourceSets.main.output + configurations.testRuntimeClasspath
        def target = file('class-path')
        dependsOn 'classes'
        doLast { target.text = path.asPath }
      }
      """;

  private final Path folder;
  private final Path repository;
  private final Shell shell = new Shell();

  UserBuilds(Path folder) throws IOException {
    this.folder = folder;
    this.repository = folder.resolve("repository");
    install("memberlist-parent", Readme.ROOT.resolve("pom.xml"), "pom");
    for (var each : MODULES) {
      var name = "memberlist-" + each;
      var module = Readme.ROOT.resolve(name);
      var jar = module.resolve("target/" + name + "-" + VERSION + ".jar");
      if (!Files.exists(jar)) {
        Externals.missing(name + " has no jar; run ./mvnw package first.");
      }
      install(name, module.resolve("pom.xml"), "pom");
      install(name, jar, "jar");
    }
  }

  private void install(String name, Path file, String type) throws IOException {
    var target =
        Files.createDirectories(
            repository.resolve(GROUP.replace('.', '/') + "/" + name + "/" + VERSION));
    Files.copy(file, target.resolve(name + "-" + VERSION + "." + type));
  }

  /**
   * Returns the README's dependencies with the version of this checkout. After a release, the
   * README shows the published version.
   */
  static String mavenDependencies() throws IOException {
    return Readme.read()
        .snippet("xml", "<groupId>" + GROUP + "</groupId>")
        .replaceAll("<version>[^<]+", "<version>" + VERSION);
  }

  /** Builds the projects {@code maven-VERSION}. */
  void maven(String... bootVersions) throws IOException {
    var dependencies = mavenDependencies();
    var modules = new StringBuilder();
    for (var boot : bootVersions) {
      var name = "maven-" + boot;
      write(name + "/pom.xml", POM.formatted(name, MAVEN_PROJECT.formatted(boot, dependencies)));
      addSource(name);
      modules.append("<module>").append(name).append("</module>");
    }
    write(
        "pom.xml",
        POM.formatted("all", "<packaging>pom</packaging><modules>" + modules + "</modules>"));
    var users =
        System.getProperty("maven.repo.local", System.getProperty("user.home") + "/.m2/repository");
    shell.export("MAVEN_OPTS", String.join(" ", ExternalProcess.SHORT_LIVED_JVM));
    shell.run(
        folder,
        ("'%s' -B -q -Dmaven.repo.local='%s' -Dmaven.repo.local.tail='%s' compile"
                + " dependency:build-classpath -Dmdep.outputFile=class-path -DincludeScope=runtime")
            .formatted(Readme.ROOT.resolve("mvnw"), repository, users));
  }

  /**
   * Builds the projects {@code gradle-VERSION}, and {@code without-VERSION} without our modules.
   */
  void gradle(String... bootVersions) throws IOException {
    var settings = new StringBuilder();
    for (var boot : bootVersions) {
      var lines =
          Readme.read("docs/reference/builds.md")
              .snippet("groovy", GROUP + ":memberlist-spring-boot-starter")
              .replaceAll("(:memberlist-[\\w-]+:)[\\w.-]+", "$1" + VERSION);
      write("gradle-" + boot + "/build.gradle", GRADLE_PROJECT.formatted(lines, boot));
      addSource("gradle-" + boot);
      var without = lines.lines().filter(line -> !line.contains(GROUP)).collect(joining("\n"));
      write("without-" + boot + "/build.gradle", GRADLE_PROJECT.formatted(without, boot));
      settings.append("include 'gradle-%1$s', 'without-%1$s'\n".formatted(boot));
    }
    write("settings.gradle", settings.toString());
    shell.run(
        folder,
        "gradle -q --no-daemon -Dorg.gradle.jvmargs='%s -Xmx400m' -Dmaven.repo.local='%s' classPath"
            .formatted(String.join(" ", ExternalProcess.SHORT_LIVED_JVM), repository));
  }

  /** Returns the file names of a project's dependencies. */
  List<String> jars(String project) throws IOException {
    return Stream.of(classPath(project).split(File.pathSeparator))
        .map(entry -> Path.of(entry).getFileName().toString())
        .filter(name -> name.endsWith(".jar"))
        .toList();
  }

  /** Returns the command that starts a project's application. */
  String command(String project) throws IOException {
    var path =
        folder.resolve(project + "/target/classes") + File.pathSeparator + classPath(project);
    return "exec java %s -Xmx256m -cp '%s' org.example.Shop"
        .formatted(String.join(" ", ExternalProcess.SHORT_LIVED_JVM), path);
  }

  private String classPath(String project) throws IOException {
    return Files.readString(folder.resolve(project).resolve("class-path"));
  }

  private void addSource(String project) throws IOException {
    write(project + "/src/main/java/org/example/Shop.java", Files.readString(SOURCE));
  }

  private void write(String name, String text) throws IOException {
    var file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
