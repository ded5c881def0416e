package io.memberlist.spring.internal.status;

import java.time.Duration;

/**
 * The cluster events that wait for this instance's listeners.
 *
 * @param oldest how long the oldest has waited; zero if none waits
 */
public record EventBacklog(long waiting, Duration oldest) {}
