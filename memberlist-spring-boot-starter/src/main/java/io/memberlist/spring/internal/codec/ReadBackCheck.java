package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.UnreadableException;
import io.memberlist.spring.internal.codec.JsonForm.Written;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a value with what a receiver reads. It refuses each value that is certain to arrive
 * changed. Of other differences it warns once, because a receiver may have a class that reads the
 * JSON well.
 */
final class ReadBackCheck {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** How many values are searched for warnings, since the first may leave a field empty. */
  private static final int SAMPLES = 16;

  private static final String REMEDY =
      "Make it a record, or give it getters and a constructor that Jackson can use: one without"
          + " parameters, or one with @JsonCreator. If your mapper has a serializer for a class in"
          + " it, give it a deserializer too";

  private static final String TYPE_REMEDY =
      "JSON does not name classes, so declare the field with the class of its values instead of"
          + " Object, a type variable or a base class, or annotate the base class with"
          + " @JsonTypeInfo and @JsonSubTypes";

  private final String subject;
  private final Class<?> type;
  private final AtomicInteger samples = new AtomicInteger(SAMPLES);
  private final AtomicBoolean warned = new AtomicBoolean();

  ReadBackCheck(String subject, Class<?> type) {
    this.subject = subject;
    this.type = type;
  }

  /**
   * Checks a value.
   *
   * @param plain whether its class is {@linkplain Plainness#isPlain plain}
   * @throws IllegalArgumentException if it is refused
   */
  void check(JsonClusterEventCodec json, Object value, Written written, boolean plain) {
    boolean sample = samples.get() > 0 && samples.getAndDecrement() > 0;
    boolean asDeclared = value.getClass() == type;
    if (!sample && plain && asDeclared) {
      return;
    }
    var copy = asDeclared ? written.copy() : null;
    try {
      copy = copy != null ? copy : json.read(written.payload(), type);
    } catch (RuntimeException | Error e) {
      warn("Jackson fails with " + UnreadableException.of(e).getMessage() + ". " + REMEDY);
      return;
    }
    var differences = new Differences(sample);
    try {
      differences.find(value, copy);
    } catch (Throwable _) {
      return; // A class that cannot be inspected may still serialize correctly.
    }
    if (!differences.certain.isEmpty()) {
      throw new IllegalArgumentException(
          "%s cannot be sent as %s, because the others would get %s. %s"
              .formatted(
                  subject, type.getName(), String.join(", ", differences.certain), TYPE_REMEDY));
    }
    var problems = new ArrayList<String>();
    if (!differences.lost.isEmpty() && !written.hides()) {
      problems.add(
          "they get no value for %s (put @JsonIgnore on a field that should stay local). %s"
              .formatted(String.join(", ", differences.lost), REMEDY));
    }
    if (!differences.changed.isEmpty()) {
      problems.add(
          "they get %s. %s".formatted(String.join(", ", differences.changed), TYPE_REMEDY));
    }
    if (!problems.isEmpty()) {
      warn(String.join(". Also, ", problems));
    }
  }

  private void warn(String problem) {
    if (warned.compareAndSet(false, true)) {
      log.warn("Other instances cannot read {} back as {}: {}", subject, type.getName(), problem);
    }
  }
}
