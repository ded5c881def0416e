package io.memberlist.cluster.request;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The outcome of a request.
 *
 * @param all one answer for each addressee, sorted by its name
 */
public record Answers<A>(List<Answer<A>> all) {

  /** Copies the list. */
  public Answers {
    all = List.copyOf(all);
  }

  /** Returns the values, by the name of the member. */
  public Map<String, A> values() {
    var values = new LinkedHashMap<String, A>();
    for (var answer : all) {
      if (answer instanceof Answer.Value<A> value) {
        values.put(value.member(), value.value());
      }
    }
    return Collections.unmodifiableMap(values);
  }

  /** Returns the answers of the members that have said that there is no value. */
  public List<Answer.Failure<A>> failures() {
    var failures = new ArrayList<Answer.Failure<A>>();
    for (var answer : all) {
      if (answer instanceof Answer.Failure<A> failure) {
        failures.add(failure);
      }
    }
    return List.copyOf(failures);
  }

  /** Returns the names of the members that have not answered. */
  public List<String> missing() {
    return all.stream().filter(Answer.Missing.class::isInstance).map(Answer::member).toList();
  }

  /** Returns whether there was an addressee, and each has answered with a value. */
  public boolean isComplete() {
    return !all.isEmpty() && all.stream().allMatch(Answer.Value.class::isInstance);
  }
}
