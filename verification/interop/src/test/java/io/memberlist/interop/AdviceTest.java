package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The advice finds Quartz, Guava and a connection pool, on none of which the starter depends. */
@Tag("extended")
class AdviceTest {

  private static final String LIBRARIES =
      """
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId></dependency>
      <dependency>
        <groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.4.8-jre</version>
      </dependency>
      """;

  /** Starts one instance as it is, and one that has followed the advice on Quartz. */
  private static final String APPLICATION =
      """
      package org.example;

      import com.google.common.cache.*;
      import io.memberlist.Memberlist;
      import io.memberlist.spring.internal.overview.Overview;
      import org.springframework.boot.SpringApplication;

      @org.springframework.boot.autoconfigure.SpringBootApplication
      public class Orders {
        final Cache<String, String> roles = CacheBuilder.newBuilder().build();

        public static void main(String[] args) throws Exception {
          var plain = SpringApplication.run(Orders.class);
          var job = org.quartz.JobBuilder.newJob(org.quartz.Job.class).storeDurably().build();
          plain.getBean(org.quartz.Scheduler.class).addJob(job, false);
          var node = plain.getBean(Memberlist.class);
          var clustered =
              SpringApplication.run(
                  Orders.class,
                  "--memberlist.join.seeds=" + node.localNode().addressText(),
                  "--memberlist.join.fail-fast=true",
                  "--spring.quartz.scheduler-name=clustered",
                  "--spring.quartz.job-store-type=jdbc",
                  "--spring.quartz.properties.org.quartz.jobStore.isClustered=true",
                  "--spring.quartz.properties.org.quartz.scheduler.instanceId=AUTO");
          while (node.numMembers() < 2) {
            Thread.sleep(10);
          }
          System.out.println("plain: " + plain.getBean(Overview.class).advice());
          System.out.println("clustered: " + clustered.getBean(Overview.class).advice());
          System.exit(0);
        }
      }
      """;

  @RegisterExtension final Shell shell = new Shell();

  @TempDir private Path folder;

  @Test
  void quartzIsNamedUntilItIsClustered() throws IOException {
    var starters = ReadmeTest.starter("quartz") + ReadmeTest.starter("jdbc");
    Files.writeString(folder.resolve("pom.xml"), ReadmeTest.pom(starters + LIBRARIES));
    Files.writeString(folder.resolve("Orders.java"), APPLICATION);
    var jvm = String.join(" ", ExternalProcess.SHORT_LIVED_JVM);
    shell.export("MAVEN_OPTS", jvm);
    shell.run(
        folder,
        Readme.ROOT.resolve("mvnw") + " -B -q dependency:copy-dependencies -DincludeScope=runtime");
    // The starter is not in the POM, because it may never have been installed.
    var classPath = ReadmeTest.besideOurs();
    shell.run(folder, "javac -d target/classes -cp '%s' Orders.java".formatted(classPath));
    shell.export("MEMBERLIST_BINDADDR", "127.0.0.1");
    shell.export("MEMBERLIST_BINDPORT", "0");

    var output = shell.run(folder, "java %s -cp '%s' org.example.Orders".formatted(jvm, classPath));

    assertThat(output.lines().filter(line -> line.startsWith("plain: ")))
        .singleElement()
        .asString()
        .contains(": quartzScheduler.", ": dataSource.", ": Orders.roles.");
    assertThat(output.lines().filter(line -> line.startsWith("clustered: ")))
        .singleElement()
        .asString()
        .contains(": dataSource.")
        .doesNotContain("Quartz");
  }
}
