package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.util.ReflectionTestUtils.getField;
import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import com.github.benmanes.caffeine.cache.Cache;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Runs the recipe for a Caffeine cache that Spring does not manage. */
class OwnCacheTest {

  @Test
  void aChangeEvictsOneEntryElsewhereAndMissedEventsClearAll(@TempDir Path folder)
      throws Exception {
    try (var recipe = Recipe.compile("Roles", folder)) {
      var roles = recipe.type("Roles");
      var runner =
          new ApplicationContextRunner()
              .withConfiguration(
                  AutoConfigurations.of(
                      MemberlistAutoConfiguration.class,
                      MemberlistClusterEventsAutoConfiguration.class))
              .withPropertyValues(
                  "memberlist.standalone=true", "memberlist.leave.propagation-delay=0")
              .withBean(roles);

      runner.run(a ->
          runner.run(b -> {
            Recipe.join(a, b);
            Object ours = a.getBean(roles);
            Object theirs = b.getBean(roles);
            invokeMethod(ours, "of", "ann");
            invokeMethod(theirs, "of", "ann");
            invokeMethod(theirs, "of", "bob");

            invokeMethod(ours, "change", "ann", "admin");
            assertThat(cached(ours)).as("the writer reads its own change").isEmpty();
            awaitCached(theirs, Set.of("bob"));

            b.getBean(Memberlist.class).shutdown();
            b.getBean(Memberlist.class).start();
            awaitCached(theirs, Set.of());
          }));
    }
  }

  private static void awaitCached(Object roles, Set<String> users) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(cached(roles)).isEqualTo(users));
  }

  private static Set<?> cached(Object roles) {
    return ((Cache<?, ?>) Objects.requireNonNull(getField(roles, "cache"))).asMap().keySet();
  }
}
