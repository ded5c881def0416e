package io.memberlist.spring.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** The {@code memberlist.join} observation, which covers one join attempt. */
public final class JoinObservation {

  /** The default convention, used unless there is a convention bean or a global convention. */
  public static final Convention DEFAULT_CONVENTION = new Convention() {};

  private JoinObservation() {}

  /** The context of a join attempt. */
  public static final class Context extends Observation.Context {

    private final int attempt;

    public Context(int attempt) {
      this.attempt = attempt;
    }

    /**
     * Returns the attempt number since the node started, counting from 1. Only the starter's own
     * attempts advance it.
     */
    public int getAttempt() {
      return attempt;
    }
  }

  /** Defines the observation's name and key values. A bean of this type replaces the default. */
  public interface Convention extends ObservationConvention<Context> {

    @Override
    default boolean supportsContext(Observation.Context context) {
      return context instanceof Context;
    }

    @Override
    default String getName() {
      return "memberlist.join";
    }

    @Override
    default String getContextualName(Context context) {
      return "memberlist join";
    }

    @Override
    default KeyValues getLowCardinalityKeyValues(Context context) {
      return MemberlistObservation.outcome(context);
    }

    @Override
    default KeyValues getHighCardinalityKeyValues(Context context) {
      return KeyValues.of(
          MemberlistObservation.HighCardinality.ATTEMPT.withValue(
              Integer.toString(context.getAttempt())));
    }
  }
}
