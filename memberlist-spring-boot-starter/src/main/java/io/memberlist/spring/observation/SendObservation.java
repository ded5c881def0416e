package io.memberlist.spring.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/** The {@code memberlist.send} observation, which covers one reliable send. */
public final class SendObservation {

  /** The default convention, used unless there is a convention bean or a global convention. */
  public static final Convention DEFAULT_CONVENTION = new Convention() {};

  private SendObservation() {}

  /** The context of a reliable send. */
  public static final class Context extends Observation.Context {

    private final String target;

    public Context(String target) {
      this.target = target;
    }

    /** Returns the name of the node that the message is for. */
    public String getTarget() {
      return target;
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
      return "memberlist.send";
    }

    @Override
    default String getContextualName(Context context) {
      return "memberlist send";
    }

    @Override
    default KeyValues getLowCardinalityKeyValues(Context context) {
      return MemberlistObservation.outcome(context);
    }

    @Override
    default KeyValues getHighCardinalityKeyValues(Context context) {
      return KeyValues.of(
          MemberlistObservation.HighCardinality.TARGET.withValue(context.getTarget()));
    }
  }
}
