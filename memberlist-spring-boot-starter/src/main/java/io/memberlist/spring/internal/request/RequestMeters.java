package io.memberlist.spring.internal.request;

import io.memberlist.cluster.request.Requests;
import io.memberlist.cluster.request.Requests.Counter;
import io.memberlist.spring.internal.telemetry.FeatureMeters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import java.util.Arrays;
import java.util.Locale;
import org.springframework.context.ConfigurableApplicationContext;

/** The meters of an application that sends or answers requests. */
final class RequestMeters {

  private RequestMeters() {}

  /** Registers the meters, and returns an action that removes them. */
  static Runnable register(Requests requests, ConfigurableApplicationContext context) {
    return FeatureMeters.register(
            context,
            (registry, tags) ->
                Arrays.stream(Counter.values())
                    .<Meter>map(counter -> meter(requests, counter).tags(tags).register(registry))
                    .toList())
        ::remove;
  }

  private static FunctionCounter.Builder<Requests> meter(Requests requests, Counter counter) {
    return switch (counter) {
      case VALUE, FAILURE, MISSING ->
          builder("answers", requests, counter)
              .tag("outcome", counter.name().toLowerCase(Locale.ROOT))
              .description("Addressees of this instance's requests, by how they have ended");
      case REFUSED ->
          builder("refused", requests, counter)
              .description("Requests and answers that were refused because of a limit");
      case HANDLED ->
          builder("handled", requests, counter).description("Calls of this instance's handlers");
    };
  }

  private static FunctionCounter.Builder<Requests> builder(
      String name, Requests requests, Counter counter) {
    return FunctionCounter.builder(
        "memberlist.requests." + name, requests, each -> (double) each.count(counter));
  }
}
