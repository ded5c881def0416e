package io.memberlist.spring.internal.relay;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.Map;

/** Exposes one relay's loss counts as Micrometer counters. */
public record LossMeters(Losses losses, Map<String, String> labels) implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry registry) {
    for (var reason : Losses.Reason.values()) {
      var counter =
          FunctionCounter.builder("memberlist.relay.lost", losses, each -> each.count(reason))
              .description("Messages that a relay could not deliver, and gaps that it was told of")
              .tag("name", "memberlist")
              .tag("relay", losses.relay().toLowerCase(Locale.ROOT))
              .tag("reason", reason.tag());
      labels.forEach(counter::tag);
      counter.register(registry);
    }
  }
}
