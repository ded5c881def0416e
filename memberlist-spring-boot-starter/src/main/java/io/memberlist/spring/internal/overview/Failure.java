package io.memberlist.spring.internal.overview;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A member that has failed and is still expected back, according to one instance: the witness.
 *
 * @param instance whether the member is an instance of this application
 * @param replacedBy the name of the member that replaced it, or null
 * @param witnessAge for how long the witness had been running at the failure
 */
record Failure(
    String name,
    String address,
    boolean instance,
    Instant time,
    @Nullable String replacedBy,
    String witness,
    Duration witnessAge) {

  Failure withReplacement(@Nullable String replacement) {
    return new Failure(name, address, instance, time, replacement, witness, witnessAge);
  }
}
