package io.memberlist.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;

/** The deployment page's other sources of seeds make a cluster. */
class SeedSourcesTest {

  private static final String WAIT_FOR_JOIN = "memberlist.join.fail-fast=true";

  private static String block(String language, String containing) {
    return Pages.blocks(language).stream()
        .filter(
            block -> block.page().equals("reference/seeds.md") && block.text().contains(containing))
        .findFirst()
        .orElseThrow()
        .text();
  }

  @Test
  void theTableOfThePageIsThatOfTheJar() throws IOException {
    var path = "io/memberlist/spring/autoconfigure/jdbc/schema.sql";

    assertThat(Pages.read("reference/seeds.md")).contains("classpath:" + path);
    assertThat(block("sql", "CREATE TABLE"))
        .isEqualToNormalizingNewlines(new ClassPathResource(path).getContentAsString(UTF_8));
  }

  static class Database {
    @Bean
    DataSource dataSource() {
      var dataSource = new JdbcDataSource();
      dataSource.setURL("jdbc:h2:mem:orders;DB_CLOSE_DELAY=-1");
      return dataSource;
    }
  }

  @Tag("long")
  @Test
  @SuppressWarnings("try")
  void instancesFindEachOtherThroughTheDatabase() {
    var settings =
        Stream.of(
            "GOSSIP_KEY=MDEyMzQ1Njc4OWFiY2RlZg==",
            "spring.main.sources=" + Database.class.getName(),
            WAIT_FOR_JOIN);
    var properties =
        Stream.concat(block("properties", "jdbc").lines(), settings).toArray(String[]::new);
    try (var first = Application.start(properties);
        var second = Application.start(properties)) {
      assertThat(second.memberlist().numMembers()).isEqualTo(2);
    }
  }

  @Tag("long")
  @Test
  void anotherRegistrySuppliesSeeds(@TempDir Path folder) throws IOException {
    var recipe = SnippetsTest.source("Recipe", block("java", "SeedProvider"));
    assertThat(Javac.errors(List.of(recipe), folder)).isEmpty();
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    var listed = "spring.cloud.discovery.client.simple.instances.orders[0].";

    try (var first = Application.start();
        var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
      thread.setContextClassLoader(loader);
      try (var second =
          Application.start(
              "spring.main.sources=Recipe",
              listed + "uri=http://127.0.0.1:8080",
              listed + "metadata.gossip-port=" + first.memberlist().localNode().address().getPort(),
              WAIT_FOR_JOIN)) {
        assertThat(second.memberlist().numMembers()).isEqualTo(2);
      }
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
