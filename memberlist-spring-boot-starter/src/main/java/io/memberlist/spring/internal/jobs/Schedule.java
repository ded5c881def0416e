package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.internal.coordinator.Period;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.StringUtils;

/**
 * The active {@code @Scheduled} annotations of a method. They are parsed here because the node
 * announces its jobs before Spring schedules them.
 */
final class Schedule {

  /**
   * The due times of one annotation.
   *
   * @param first the first due time of a periodic job; null until it is scheduled
   * @param next maps a run's start and end to the next due time, or null if there is none
   */
  record Part(
      boolean isCron,
      @Nullable Instant first,
      BiFunction<Instant, Instant, @Nullable Instant> next) {

    static Part cron(Function<Instant, @Nullable Instant> after) {
      return new Part(true, null, (start, end) -> after.apply(end));
    }

    /**
     * Returns a periodic part. If a run takes longer than the fixed rate, the next is due
     * immediately.
     */
    static Part periodic(Period period, @Nullable Instant first) {
      return new Part(
          false,
          first,
          (start, end) ->
              period.equals(Period.NONE)
                  ? null
                  : JobTimes.latest(JobTimes.after(period, start, end), end));
    }
  }

  private static final String ONE_TIME = "initialDelay ";

  private final List<String> texts = new ArrayList<>();
  private final List<Part> declared = new ArrayList<>();

  /**
   * The parts as actually scheduled. They can differ from {@code declared}, for example if a
   * placeholder has a random value.
   */
  private final List<Part> scheduled = new CopyOnWriteArrayList<>();

  private final Instant created = Instant.now();
  private Duration initialDelay = Duration.ZERO;
  private int cancelled;

  /** Whether Spring is going to schedule the tasks in such a way that they are recognised. */
  private volatile BooleanSupplier expected = () -> false;

  private Schedule() {}

  /** Parses the text of another instance's schedule, ignoring unreadable parts. */
  static Schedule parse(String text) {
    var schedule = new Schedule();
    for (var part : text.split(", ", -1)) {
      var words = List.of(part.split(" ", -1));
      try {
        switch (words.get(0)) {
          case "fixedDelay" -> schedule.addDelay(Duration.parse(words.get(1)));
          case "fixedRate" -> schedule.addRate(Duration.parse(words.get(1)));
          case "cron" -> {
            int zone = words.get(1).startsWith("@") ? 2 : 7;
            schedule.addCron(
                String.join(" ", words.subList(1, zone)),
                zone < words.size() ? words.get(zone) : "");
          }
          default -> {}
        }
      } catch (IllegalArgumentException | DateTimeException | IndexOutOfBoundsException e) {
        JobGuard.log.debug("Could not read the schedule of another instance", e);
      }
    }
    return schedule;
  }

  /** Reads a method's annotations, using {@code resolver} to replace placeholders. */
  Schedule(Method method, UnaryOperator<String> resolver) {
    for (var each :
        AnnotatedElementUtils.getMergedRepeatableAnnotations(
            method, Scheduled.class, Schedules.class)) {
      try {
        add(each, resolver);
      } catch (RuntimeException _) {
        // Spring will reject the same annotation next, with an error that names the method.
        add("unreadable", Part.periodic(Period.NONE, null));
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
      addDelay(delay);
    } else if (rate != null) {
      addRate(rate);
    } else if (initial != null) {
      add(ONE_TIME + initial, Part.periodic(Period.NONE, null));
    }
    initialDelay = initial == null ? initialDelay : initial;
  }

  private void add(String text, Part part) {
    texts.add(text);
    declared.add(part);
  }

  private void addDelay(Duration delay) {
    add("fixedDelay " + delay, Part.periodic(new Period(delay, false), null));
  }

  private void addRate(Duration rate) {
    add("fixedRate " + rate, Part.periodic(new Period(rate, true), null));
  }

  private void addCron(String cron, String zone) {
    var expression = CronExpression.parse(cron);
    var id =
        zone.isBlank() ? ZoneId.systemDefault() : StringUtils.parseTimeZoneString(zone).toZoneId();
    add(
        ("cron " + cron + " " + zone).strip(),
        Part.cron(end -> {
          var next = expression.next(end.atZone(id));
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
    return !declared.isEmpty();
  }

  /** Returns whether the method is scheduled, but only to run once after an initial delay. */
  boolean isOneTime() {
    return isActive() && texts.stream().allMatch(text -> text.startsWith(ONE_TIME));
  }

  boolean hasOnePart() {
    return declared.size() == 1;
  }

  /** Records the times with which an annotation was actually scheduled, and returns its index. */
  int scheduled(Part part) {
    scheduled.add(part);
    return scheduled.size() - 1;
  }

  /** Records that a task was cancelled. Returns true, and forgets all tasks, if it was the last. */
  boolean cancelOne() {
    if (++cancelled < scheduled.size()) {
      return false;
    }
    cancelled = 0;
    scheduled.clear();
    return true;
  }

  /** Returns whether a task has been recognised for each annotation. */
  boolean isScheduled() {
    return scheduled.size() >= declared.size();
  }

  void expectTasksWhile(BooleanSupplier condition) {
    expected = condition;
  }

  /** Returns whether the scheduler's calls look like any others. */
  boolean hidesTicks() {
    return !isScheduled() && !expected.getAsBoolean();
  }

  private Stream<Part> parts() {
    return (isScheduled() ? scheduled : declared).stream();
  }

  /**
   * Returns whether all parts are cron expressions, whose due times do not depend on when an
   * instance started.
   */
  boolean isCron() {
    return parts().allMatch(Part::isCron);
  }

  /** Returns the first due time of a job that is scheduled at the given instant. */
  Optional<Instant> first(Instant begin) {
    return earliest(
        parts()
            .map(part ->
                part.isCron
                    ? part.next.apply(begin, begin)
                    : Objects.requireNonNullElse(part.first, begin.plus(initialDelay))));
  }

  /** Returns the due time that follows a run. */
  Optional<Instant> next(Instant start, Instant end) {
    return earliest(parts().map(part -> part.next.apply(start, end)));
  }

  private static Optional<Instant> earliest(Stream<@Nullable Instant> instants) {
    return instants.filter(Objects::nonNull).min(Comparator.naturalOrder());
  }

  /**
   * Returns when the job is next due after its last success. Without a success, counts from this
   * schedule's creation plus the initial delay.
   */
  Optional<Instant> afterSuccess(@Nullable Instant lastSuccess) {
    var after = lastSuccess != null ? lastSuccess : created.plus(initialDelay);
    return next(after, after);
  }

  @Override
  public String toString() {
    return texts.stream().sorted().collect(Collectors.joining(", "));
  }
}
