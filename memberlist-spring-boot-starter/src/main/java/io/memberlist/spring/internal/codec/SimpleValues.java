package io.memberlist.spring.internal.codec;

import java.net.URL;
import java.util.Calendar;
import java.util.Date;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ObjectUtils;

/** Enums and the JDK's values, which can be compared without running the application's code. */
final class SimpleValues {

  private static final ClassValue<Boolean> SIMPLE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Enum.class.isAssignableFrom(type)
              || type == StackTraceElement.class
              || (type.isArray() && type.componentType().isPrimitive())
              || (Shape.isOfPlatform(type)
                  && (BeanUtils.isSimpleValueType(type) || Calendar.class.isAssignableFrom(type)));
        }
      };

  private SimpleValues() {}

  static boolean include(@Nullable Object value) {
    return value == null || SIMPLE.get(value.getClass());
  }

  /** A {@code Timestamp} equals the {@code Date} that a field of that type gets for it. */
  static boolean areEqual(@Nullable Object sent, @Nullable Object copy) {
    return switch (copy) {
      case null -> sent == null;
      case String text -> text.equals(sent);
      case StackTraceElement frame -> // Jackson 2 does not read its module.
          sent instanceof StackTraceElement other
              && frame.getClassName().equals(other.getClassName())
              && frame.getLineNumber() == other.getLineNumber();
      case Calendar time -> sent instanceof Calendar other && time.compareTo(other) == 0;
      default ->
          lacksEquals(copy)
              ? sent != null
                  && sent.getClass() == copy.getClass()
                  && sent.toString().equals(copy.toString())
              : include(copy) && Objects.deepEquals(copy, sent);
    };
  }

  /** These have no {@code equals} method, or one that asks the DNS. */
  private static boolean lacksEquals(Object value) {
    return value instanceof CharSequence
        || value instanceof Pattern
        || value instanceof URL
        || (value instanceof Number && !(value instanceof Comparable));
  }

  /** Returns a hash code that a simple value shares with its copy, and with few others. */
  @SuppressWarnings("JavaUtilDate")
  static int hash(Object value) {
    return switch (value) {
      case Enum<?> constant -> constant.name().hashCode();
      case Date time -> Long.hashCode(time.getTime());
      case Calendar time -> Long.hashCode(time.getTimeInMillis());
      case StackTraceElement frame -> Objects.hash(frame.getClassName(), frame.getLineNumber());
      default ->
          value.getClass().isArray()
              ? ObjectUtils.nullSafeHashCode(value)
              : value.toString().hashCode();
    };
  }
}
