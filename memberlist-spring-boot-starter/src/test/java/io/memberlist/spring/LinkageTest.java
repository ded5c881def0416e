package io.memberlist.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.Linkage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * The starter is compiled against the newest Spring Boot. CI runs this test on the older lines too,
 * where it fails for a class, method or field that is missing, even in code that no test reaches.
 */
class LinkageTest {

  /** The beginnings of findings in code that conditions keep from running on Spring Boot 3.5. */
  private static final List<String> ONLY_ON_BOOT_4 =
      List.of(
          "internal.cache.MemberlistCacheEvictionAutoConfiguration$Caches$Meters ",
          "internal.actuate.MemberlistHealth",
          "internal.node.tags.HealthGroups$Boot4 ",
          "internal.node.lifecycle.TestPauseListener ",
          "test.PausedClusterListener ");

  private static final List<String> ONLY_ON_BOOT_3 = List.of("internal.boot3.");

  @Test
  void allThatTheStarterUsesExistsInThisSpringBoot() throws IOException {
    var version = SpringBootVersion.getVersion();
    var unused = version.startsWith("3.") ? ONLY_ON_BOOT_4 : ONLY_ON_BOOT_3;

    var findings =
        Linkage.findings("io.memberlist.spring.").stream()
            // only Spring 7 calls a cache manager's resetCaches
            .filter(finding -> !finding.contains("CacheManager.resetCaches"))
            .toList();

    assertThat(findings)
        .filteredOn(finding -> unused.stream().noneMatch(finding::startsWith))
        .as("missing in Spring Boot " + version)
        .isEmpty();
    assertThat(unused)
        .as("each exception is needed")
        .allMatch(name -> findings.stream().anyMatch(finding -> finding.startsWith(name)));
  }

  @Test
  @SuppressWarnings("deprecation")
  void optionalParametersOfOperationsAreMarkedForSpringBoot3() throws IOException {
    var parameters =
        Linkage.classes("io.memberlist.spring.").stream()
            .flatMap(LinkageTest::methods)
            .filter(LinkageTest::isOperation)
            .flatMap(method -> Stream.of(method.getParameters()))
            .toList();

    assertThat(parameters)
        .anyMatch(each -> each.isAnnotationPresent(org.springframework.lang.Nullable.class))
        .as("Spring Boot 3.5 ignores JSpecify's annotation; use org.springframework.lang.Nullable")
        .noneMatch(each ->
            each.getAnnotatedType().isAnnotationPresent(org.jspecify.annotations.Nullable.class));
  }

  private static Stream<Method> methods(String type) {
    try {
      return Stream.of(
          Class.forName(type, false, LinkageTest.class.getClassLoader()).getDeclaredMethods());
    } catch (ClassNotFoundException | LinkageError e) {
      return Stream.empty(); // the class is for another line of Spring Boot
    }
  }

  private static boolean isOperation(Method method) {
    return Set.of(ReadOperation.class, WriteOperation.class, DeleteOperation.class).stream()
        .anyMatch(MergedAnnotations.from(method)::isPresent);
  }
}
