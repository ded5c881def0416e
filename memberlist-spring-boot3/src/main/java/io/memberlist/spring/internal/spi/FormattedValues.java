package io.memberlist.spring.internal.spi;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Numbers, times and enums. An application's serializers format these, and do not hide them. */
public final class FormattedValues {

  private static final List<Class<?>> KINDS =
      List.of(
          Number.class,
          TemporalAccessor.class,
          TemporalAmount.class,
          ZoneId.class,
          Date.class,
          Calendar.class);

  private FormattedValues() {}

  public static boolean include(Class<?> type) {
    var boxed = ClassUtils.resolvePrimitiveIfNecessary(type);
    boolean ofJdk = boxed.getName().startsWith("java.") || boxed.getName().startsWith("sun.");
    return Enum.class.isAssignableFrom(type)
        || (ofJdk && KINDS.stream().anyMatch(kind -> kind.isAssignableFrom(boxed)));
  }

  /**
   * Returns the format for a {@code ZonedDateTime}, based on the application's. Unless its shape is
   * text, Jackson writes the zone's ID in place of a field's pattern, and then cannot read that.
   */
  public static JsonFormat.Value asText(JsonFormat.@Nullable Value format) {
    return JsonFormat.Value.forShape(JsonFormat.Shape.STRING).withOverrides(format);
  }

  /** Reads a decimal for a field that declares no class: a Double, unless that would round it. */
  public static Number decimal(String text) {
    double near = Double.parseDouble(text);
    if (Double.toString(near).equals(text)) {
      return near;
    }
    var exact = new BigDecimal(text);
    if (Double.isFinite(near) && BigDecimal.valueOf(near).compareTo(exact) == 0) {
      return near;
    }
    return exact;
  }
}
