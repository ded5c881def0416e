package io.memberlist.spring.test;

import io.memberlist.spring.event.MemberlistEvent;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ListAssert;

/** Assertions for published events. */
public final class MemberlistEventsAssert
    extends AbstractAssert<MemberlistEventsAssert, MemberlistEvents> {

  MemberlistEventsAssert(MemberlistEvents actual) {
    super(actual, MemberlistEventsAssert.class);
  }

  /** Returns a list assertion for the events of the given type, including subtypes. */
  public <T extends MemberlistEvent> ListAssert<T> ofType(Class<T> type) {
    isNotNull();
    return Assertions.assertThat(actual.ofType(type)).as("events of %s", type.getSimpleName());
  }

  /** Returns a list assertion for all events. */
  public ListAssert<MemberlistEvent> all() {
    isNotNull();
    return Assertions.assertThat(actual.all());
  }

  /** Verifies that no event of the given type was published. */
  public MemberlistEventsAssert hasNo(Class<? extends MemberlistEvent> type) {
    ofType(type).isEmpty();
    return this;
  }
}
