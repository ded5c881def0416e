package io.memberlist.cluster;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.memberlist.internal.FailureWatcher;
import io.memberlist.internal.Ticking;
import io.memberlist.internal.UntrustedText;
import org.junit.jupiter.api.Test;

/** The module must run in plain Java and in a simulation. */
class ArchitectureTest {

  private static final JavaClasses MODULE =
      new ClassFileImporter()
          .importUrl(Coordinator.class.getProtectionDomain().getCodeSource().getLocation());

  private static final String THREADS_CLOCKS_AND_LUCK =
      "java\\.lang\\.Thread\\.(<init>|sleep|start.*|of.*)"
          + "|java\\.lang\\.System\\.(nanoTime|currentTimeMillis)"
          + "|java\\.time\\.\\w+\\.(now|system.*)"
          + "|java\\.lang\\.Math\\.random"
          + "|java\\.util\\.(Timer|Random|SplittableRandom)\\.<init>"
          + "|java\\.util\\.UUID\\.randomUUID"
          + "|java\\.util\\.concurrent\\.(Executors|\\w*Pool\\w*|ThreadLocalRandom)\\..*"
          + "|java\\.util\\.concurrent\\.CompletableFuture\\.(.*Async|.*Timeout|delayedExecutor)";

  @Test
  void itUsesOnlyTheJdkLoggingAndThePublicApiOfTheCore() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage("java..", "org.slf4j", "org.jspecify..", "io.memberlist..", "")
        .check(MODULE);
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.memberlist.spring..")
        .check(MODULE);
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.memberlist.internal..")
                .and(not(belongToAnyOf(FailureWatcher.class, Ticking.class, UntrustedText.class))))
        .because("docs/dev/architecture.md gives the reasons for these three only")
        .check(MODULE);
  }

  @Test
  void itHasNoThreadsClockOrRandomnessOfItsOwn() {
    noClasses()
        .should()
        .accessTargetWhere(
            describe(
                "is a thread, a clock or a source of randomness",
                (JavaAccess<?> access) ->
                    (access.getTargetOwner().getName() + "." + access.getName())
                        .matches(THREADS_CLOCKS_AND_LUCK)))
        .check(MODULE);
  }
}
