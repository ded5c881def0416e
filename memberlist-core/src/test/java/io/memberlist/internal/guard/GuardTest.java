package io.memberlist.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GuardTest {

  private final List<Throwable> reported = new ArrayList<>();

  @Test
  void aLoopGoesOnWhateverAStepThrows() {
    var errors =
        new ArrayList<Throwable>(
            List.of(
                new OutOfMemoryError("heap"),
                new StackOverflowError(),
                new Error("not implemented"),
                new InterruptedException()));
    var thrown = List.copyOf(errors);

    Guard.repeat(
        () -> {
          if (!errors.isEmpty()) {
            throw GuardTest.<RuntimeException>unchecked(errors.remove(0));
          }
          return false;
        },
        reported::add);

    assertThat(reported).isEqualTo(thrown);
  }

  @Test
  void aLoopGoesOnIfEvenTheReportFails() {
    var steps = new ArrayList<>(List.of(1, 2, 3));
    Consumer<Throwable> noMemoryForALine =
        e -> {
          throw new OutOfMemoryError("heap");
        };
    BooleanSupplier step =
        () -> {
          if (steps.remove(0) < 3) {
            throw new OutOfMemoryError("heap");
          }
          return false;
        };

    Guard.repeat(step, noMemoryForALine);

    assertThat(steps).isEmpty();
  }

  @Test
  void theEndOfAThreadIsToldUnlessItIsOver() {
    var error = new Error("stopped from outside");

    Guard.runEssential(
        () -> {
          throw error;
        },
        () -> false,
        reported::add);
    Guard.runEssential(() -> {}, () -> true, reported::add);

    assertThat(reported).containsExactly(error);
  }

  @Test
  void aWaitingCallerIsToldAsSoonAsThereIsMemoryForIt() {
    var shortage = new AtomicBoolean(true);
    var answer =
        new CompletableFuture<String>() {
          @Override
          public boolean completeExceptionally(Throwable why) {
            if (shortage.getAndSet(false)) {
              throw new OutOfMemoryError("heap");
            }
            return super.completeExceptionally(why);
          }
        };

    Guard.fail(answer, new IllegalStateException("out of memory"));

    assertThat(answer).isCompletedExceptionally();
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> T unchecked(Throwable e) throws T {
    throw (T) e;
  }

  @Test
  void anInterruptEndsNoWaitAndIsNotForgotten() {
    var asked = new AtomicInteger();

    boolean happened =
        Guard.awaitUninterruptibly(
            Duration.ofSeconds(60),
            left -> {
              if (asked.incrementAndGet() == 1) {
                throw new InterruptedException();
              }
              return true;
            });

    assertThat(happened).isTrue();
    assertThat(asked).hasValue(2);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void anInterruptThatADelegateLeavesBehindIsTakenAway() {
    var failures = new ArrayList<Throwable>();
    var failure = new Error("of the application");

    Guard.callDelegate(
        () -> {
          Thread.currentThread().interrupt();
          throw failure;
        },
        failures::add);

    assertThat(Thread.interrupted()).isFalse();
    assertThat(failures).containsExactly(failure);
  }
}
