package io.memberlist.spring.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** The {@code memberlist.leave} observation, which covers one call of {@code Memberlist.leave}. */
public final class LeaveObservation {

  /** The default convention, used unless there is a convention bean or a global convention. */
  public static final Convention DEFAULT_CONVENTION = new Convention() {};

  private LeaveObservation() {}

  /** The context of a leave. */
  public static final class Context extends Observation.Context {

    public Context() {}
  }

  /** Defines the observation's name and key values. A bean of this type replaces the default. */
  public interface Convention extends ObservationConvention<Context> {

    @Override
    default boolean supportsContext(Observation.Context context) {
      return context instanceof Context;
    }

    @Override
    default String getName() {
      return "memberlist.leave";
    }

    @Override
    default String getContextualName(Context context) {
      return "memberlist leave";
    }

    @Override
    default KeyValues getLowCardinalityKeyValues(Context context) {
      return MemberlistObservation.outcome(context);
    }
  }
}
