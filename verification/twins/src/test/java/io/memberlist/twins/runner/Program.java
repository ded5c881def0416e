package io.memberlist.twins.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import org.springframework.core.NestedExceptionUtils;

/**
 * A small application, and what its users do. {@link #compare} takes it through one {@link Life}
 * three times: on one instance without the starter, which is the oracle, on one with it, and on
 * three. The application may inject a {@link Journal}, a {@link Database} and a {@link Browser}.
 *
 * @param <T> the bean that users call
 */
public final class Program<T> {

  final Class<T> bean;
  final Blueprint blueprint;
  final Set<Allowed> allowed = EnumSet.noneOf(Allowed.class);
  final Map<Phase, Consumer<T>> mishaps = new HashMap<>();
  ObjIntConsumer<T> action = (_, _) -> {};
  Function<T, ?> reading = _ -> "";
  UnaryOperator<String> onOthers = UnaryOperator.identity();
  boolean readsLag;
  List<String> nextVersion = List.of();
  List<String> stray = List.of();

  private Program(Class<T> bean, Class<?>... others) {
    this.bean = bean;
    blueprint = new Blueprint(bean, others);
  }

  /** Returns a program of these beans or configurations. */
  public static <T> Program<T> of(Class<T> bean, Class<?>... others) {
    return new Program<>(bean, others);
  }

  /** Lets Spring Boot configure these libraries too. */
  public Program<T> with(Library... libraries) {
    blueprint.libraries.addAll(List.of(libraries));
    return this;
  }

  /** Sets properties of the form {@code name=value}. */
  public Program<T> set(String... properties) {
    blueprint.properties.addAll(List.of(properties));
    return this;
  }

  /** Sets properties that only the instances from {@link Phase#ROLLING_RESTART} on have. */
  public Program<T> rollOut(String... properties) {
    nextVersion = List.of(properties);
    return this;
  }

  /** Sets what a user does once in each round, on any one instance. It gets the round's number. */
  public Program<T> act(ObjIntConsumer<T> action) {
    this.action = action;
    return this;
  }

  /** Sets what users read on every instance, before and after each action. */
  public Program<T> read(Function<T, ?> reading) {
    this.reading = reading;
    return this;
  }

  /** Like {@link #read}, for an answer that follows a timer in real time, and is waited for. */
  public Program<T> readEventually(Function<T, ?> reading) {
    readsLag = true;
    return read(reading);
  }

  /** Admits a difference that other programs must not show. */
  public Program<T> allow(Allowed difference) {
    allowed.add(difference);
    return this;
  }

  /** Requires the other instances to hear this in place of what the acting one hears. */
  public Program<T> othersHear(Allowed difference, UnaryOperator<String> changed) {
    onOthers = changed;
    return allow(difference);
  }

  /**
   * Lets something go wrong on the oldest of three instances when a phase begins. The others are
   * there to make up for it, so a single instance is spared.
   */
  public Program<T> suffer(Phase phase, Consumer<T> mishap) {
    mishaps.put(phase, mishap);
    return this;
  }

  /** Adds a fourth instance for {@link Phase#STRAY}, which these properties keep from joining. */
  public Program<T> stray(String... properties) {
    stray = List.of(properties);
    return this;
  }

  /** Fails if the users see anything with the starter that they do not see without it. */
  public void compare() {
    var oracle = new Oracle();
    for (var twin : Twin.values()) {
      try (var deployment = new Deployment(twin, blueprint)) {
        new Life<>(this, deployment, oracle).run();
      } catch (Deployment.NotStartedException e) {
        var line = "refused: " + NestedExceptionUtils.getMostSpecificCause(e).getMessage();
        if (twin != Twin.ONE || !Allowed.admits(allowed, twin, Phase.START, line)) {
          throw new AssertionError(twin + ": " + line, e);
        }
        return;
      }
      assertThat(oracle.showsChange()).as("whether the users see anything at all").isTrue();
    }
  }
}
