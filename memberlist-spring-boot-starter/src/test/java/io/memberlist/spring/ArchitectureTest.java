package io.memberlist.spring;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A feature can be read, changed and left out without the others. */
class ArchitectureTest {

  private static final String INTERNAL = "io.memberlist.spring.internal.";

  private static final JavaClasses STARTER =
      new ClassFileImporter()
          .importUrl(
              MemberlistAutoConfiguration.class
                  .getProtectionDomain()
                  .getCodeSource()
                  .getLocation());

  private static final List<String> FEATURES =
      List.of("bus", "cache", "events", "jobs", "ownership", "websocket");

  @Test
  void featuresDoNotUseTheInternalsOfEachOther() {
    for (var feature : FEATURES) {
      noClasses()
          .that()
          .resideInAPackage(INTERNAL + feature + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(packagesOfFeaturesExcept(feature))
          .check(STARTER);
    }
  }

  @Test
  void whatFeaturesShareKnowsNoneOfThem() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.memberlist.spring.internal",
            INTERNAL + "config..",
            INTERNAL + "relay..",
            INTERNAL + "status..",
            INTERNAL + "transaction..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(packagesOfFeaturesExcept(""))
        .check(STARTER);
  }

  private static String[] packagesOfFeaturesExcept(String feature) {
    return FEATURES.stream()
        .filter(other -> !other.equals(feature))
        .map(other -> INTERNAL + other + "..")
        .toArray(String[]::new);
  }
}
