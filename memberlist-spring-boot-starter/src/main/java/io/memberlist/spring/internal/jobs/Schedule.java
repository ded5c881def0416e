package io.memberlist.spring.internal.jobs;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.StringUtils;

/**
 * The active {@code @Scheduled} annotations of a method. They are read here because Spring
 * schedules them only after the node has told the others which jobs it has.
 */
final class Schedule {

  /** One annotation, with what gives its next run after an instant, if there is one. */
  private record Part(String text, Function<Instant, @Nullable Instant> next) {}

  private final List<Part> parts = new ArrayList<>();
  private Instant beginning = Instant.now();

  /** Reads a method's annotations, whose placeholders {@code resolver} replaces. */
  Schedule(Method method, UnaryOperator<String> resolver) {
    for (var each :
        AnnotatedElementUtils.getMergedRepeatableAnnotations(
            method, Scheduled.class, Schedules.class)) {
      try {
        add(each, resolver);
      } catch (RuntimeException e) {
        // Spring refuses the same annotation next, and says which method has it.
        parts.add(new Part("unreadable", after -> null));
      }
    }
  }

  private void add(Scheduled scheduled, UnaryOperator<String> resolver) {
    var cron = resolver.apply(scheduled.cron()).strip().replaceAll("\\s+", " ");
    var unit = scheduled.timeUnit().toChronoUnit();
    var delay =
        duration(scheduled.fixedDelay(), resolver.apply(scheduled.fixedDelayString()), unit);
    var rate = duration(scheduled.fixedRate(), resolver.apply(scheduled.fixedRateString()), unit);
    var initial =
        duration(scheduled.initialDelay(), resolver.apply(scheduled.initialDelayString()), unit);
    if (!cron.isEmpty() && !cron.equals(Scheduled.CRON_DISABLED)) {
      addCron(cron, resolver.apply(scheduled.zone()));
    } else if (delay != null) {
      parts.add(new Part("fixedDelay " + delay, after -> after.plus(delay)));
    } else if (rate != null) {
      parts.add(new Part("fixedRate " + rate, after -> after.plus(rate)));
    } else if (initial != null) {
      parts.add(new Part("initialDelay " + initial, after -> null));
    }
    beginning = initial == null ? beginning : Instant.now().plus(initial);
  }

  private void addCron(String cron, String zone) {
    var expression = CronExpression.parse(cron);
    var id =
        zone.isBlank() ? ZoneId.systemDefault() : StringUtils.parseTimeZoneString(zone).toZoneId();
    parts.add(
        new Part(
            ("cron " + cron + " " + zone).strip(),
            after -> {
              var next = expression.next(after.atZone(id));
              return next == null ? null : next.toInstant();
            }));
  }

  private static @Nullable Duration duration(long number, String text, ChronoUnit unit) {
    if (!text.isBlank()) {
      return DurationFormatterUtils.detectAndParse(text, DurationFormat.Unit.fromChronoUnit(unit));
    }
    return number < 0 ? null : Duration.of(number, unit);
  }

  boolean isActive() {
    return !parts.isEmpty();
  }

  /** Returns when the job is next due after its last success, or after this instance's start. */
  Optional<Instant> next(@Nullable Instant lastSuccess) {
    var after = lastSuccess != null ? lastSuccess : beginning;
    return parts.stream()
        .map(part -> part.next.apply(after))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder());
  }

  @Override
  public String toString() {
    return parts.stream().map(Part::text).sorted().collect(Collectors.joining(", "));
  }
}
