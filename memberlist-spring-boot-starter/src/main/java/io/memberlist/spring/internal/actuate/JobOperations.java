package io.memberlist.spring.internal.actuate;

import io.memberlist.cluster.RunNowException;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * The endpoint's operation that runs a job on demand. If the job outlasts the timeout, the response
 * reports it as pending.
 */
final class JobOperations {

  static final Duration DEFAULT_WAIT = Duration.ofSeconds(10);

  private static final String OUTCOME = "outcome";
  private static final String PENDING = "PENDING";

  private final ObjectProvider<MemberlistCoordinator> coordinator;

  JobOperations(ObjectProvider<MemberlistCoordinator> coordinator) {
    this.coordinator = coordinator;
  }

  /** Returns whether a result of {@link #run} says that the job has not ended yet. */
  static boolean isPending(@Nullable Object result) {
    return result instanceof Map<?, ?> fields && PENDING.equals(fields.get(OUTCOME));
  }

  Map<String, Object> run(String job, @Nullable Duration timeout) {
    var future =
        coordinator
            .getIfUnique(() -> {
              throw EndpointException.notFound(
                  "MemberlistCoordinatorAutoConfiguration is excluded.");
            })
            .runNow(job);
    var result = new LinkedHashMap<String, Object>();
    result.put("job", job);
    result.put(OUTCOME, PENDING);
    try {
      var run =
          future.get((timeout != null ? timeout : DEFAULT_WAIT).toMillis(), TimeUnit.MILLISECONDS);
      result.put(OUTCOME, run.exceptionType() == null ? "SUCCEEDED" : "FAILED");
      result.put("instance", run.instance());
      result.put("started", run.started().toString());
      result.put("duration", run.duration().toString());
      if (run.exceptionType() != null) {
        result.put("exceptionType", run.exceptionType());
      }
    } catch (TimeoutException _) {
      return result; // The job keeps running; the "instances" section will show its result.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RunNowException refusal) {
        throw EndpointException.of(statusOf(refusal), refusal.getMessage() + ".", null);
      }
      throw new IllegalStateException("Could not run the job " + job, e.getCause());
    }
    return result;
  }

  private static int statusOf(RunNowException refusal) {
    return switch (refusal.reason()) {
      case UNKNOWN_JOB -> EndpointException.NOT_FOUND;
      case NO_INSTANCE -> EndpointException.UNAVAILABLE;
      case ALREADY_RUNNING -> EndpointException.CONFLICT;
      case INSTANCE_GONE -> EndpointException.BAD_GATEWAY;
    };
  }
}
