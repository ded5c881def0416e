package io.memberlist.test.assertions;

import io.memberlist.test.EventHistory;
import io.memberlist.test.Notice;
import io.memberlist.test.Notice.Kind;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ListAssert;

/** Assertions for recorded membership events. */
public final class EventHistoryAssert extends AbstractAssert<EventHistoryAssert, EventHistory> {

  EventHistoryAssert(EventHistory actual) {
    super(actual, EventHistoryAssert.class);
  }

  /** Narrows the assertion to the events reported by the given node. */
  public EventHistoryAssert seenBy(String observer) {
    isNotNull();
    return new EventHistoryAssert(actual.seenBy(observer));
  }

  /** Narrows the assertion to the events about the given member. */
  public EventHistoryAssert about(String subject) {
    isNotNull();
    return new EventHistoryAssert(actual.about(subject));
  }

  /** Verifies that exactly these kinds of events were reported, in this order. */
  public EventHistoryAssert hasKinds(Kind... kinds) {
    isNotNull();
    List<Kind> found = actual.all().stream().map(Notice::kind).toList();
    if (!found.equals(Arrays.asList(kinds))) {
      throw failure("Expecting the events %s, but found:%n%s", Arrays.asList(kinds), actual);
    }
    return this;
  }

  /** Verifies that there was an event of this kind. */
  public EventHistoryAssert has(Kind kind) {
    isNotNull();
    if (actual.of(kind).all().isEmpty()) {
      throw failure("Expecting an event of kind %s, but found only:%n%s", kind, actual);
    }
    return this;
  }

  /** Verifies that there was an event of this kind about this member. */
  public EventHistoryAssert has(Kind kind, String subject) {
    isNotNull();
    if (actual.of(kind).about(subject).all().isEmpty()) {
      throw failure(
          "Expecting an event about %s of kind %s, but found only:%n%s", subject, kind, actual);
    }
    return this;
  }

  /** Verifies that there was no event of this kind. */
  public EventHistoryAssert hasNo(Kind kind) {
    isNotNull();
    var found = actual.of(kind);
    if (!found.all().isEmpty()) {
      throw failure("Expecting no event of kind %s, but found:%n%s", kind, found);
    }
    return this;
  }

  /** Verifies that there were no events. */
  public EventHistoryAssert isEmpty() {
    isNotNull();
    if (!actual.all().isEmpty()) {
      throw failure("Expecting no events, but found:%n%s", actual);
    }
    return this;
  }

  /** Returns a list assertion for the individual notices. */
  public ListAssert<Notice> notices() {
    isNotNull();
    return Assertions.assertThat(actual.all());
  }
}
