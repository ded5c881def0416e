package io.memberlist.spring.internal.actuate;

import io.memberlist.spring.internal.overview.Overview;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;

/** The endpoint's operations that report on all instances of the application. */
final class OverviewOperations {

  /**
   * A fallback timeout. A query has a shorter one of its own, which never expires if the node fails
   * or a test's virtual time is paused.
   */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  private final ObjectProvider<Overview> overview;

  OverviewOperations(ObjectProvider<Overview> overview) {
    this.overview = overview;
  }

  Map<String, Object> instances() {
    return await(Overview::instances);
  }

  Map<String, Object> owner(String key) {
    try {
      return await(view -> view.owner(key));
    } catch (IllegalArgumentException e) {
      throw EndpointException.badRequest(String.valueOf(e.getMessage()), "key");
    }
  }

  /** Dismisses a member on the other instances, and returns whether any of them knew it. */
  boolean dismissElsewhere(String member) {
    return overview.getIfUnique() != null && await(view -> view.dismissElsewhere(member));
  }

  Map<String, Object> advice() {
    var answer = new LinkedHashMap<String, Object>();
    answer.put("advice", view().advice());
    var unseen = view().adviceUnseen();
    if (unseen != null) {
      answer.put("adviceUnseen", unseen);
    }
    return answer;
  }

  private Overview view() {
    return overview.getIfUnique(() -> {
      throw EndpointException.notFound("MemberlistOverviewAutoConfiguration is excluded.");
    });
  }

  private <T> T await(Function<Overview, CompletableFuture<T>> question) {
    try {
      return question.apply(view()).get(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS);
    } catch (RejectedExecutionException e) {
      throw EndpointException.of(
          EndpointException.UNAVAILABLE, String.valueOf(e.getMessage()), null);
    } catch (TimeoutException _) {
      throw EndpointException.of(
          EndpointException.GATEWAY_TIMEOUT, "This instance's node does not respond.", null);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw EndpointException.of(EndpointException.UNAVAILABLE, "The wait was interrupted.", null);
    } catch (ExecutionException e) {
      throw new IllegalStateException("Could not merge the reports of the instances", e.getCause());
    }
  }
}
