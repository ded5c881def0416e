package io.memberlist.spring.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.docs.ObservationDocumentation;

/** The observations of a node, with the names and key values used in dashboards and traces. */
public enum MemberlistObservation implements ObservationDocumentation {

  /** An attempt to join. */
  JOIN(JoinObservation.Convention.class, HighCardinality.ATTEMPT),

  /** A graceful leave, including its wait for other members. */
  LEAVE(LeaveObservation.Convention.class),

  /** A message sent reliably. */
  SEND(SendObservation.Convention.class, HighCardinality.TARGET);

  private final Class<? extends ObservationConvention<? extends Observation.Context>> convention;
  private final KeyName[] highCardinality;

  MemberlistObservation(
      Class<? extends ObservationConvention<? extends Observation.Context>> convention,
      KeyName... highCardinality) {
    this.convention = convention;
    this.highCardinality = highCardinality;
  }

  @Override
  public Class<? extends ObservationConvention<? extends Observation.Context>>
      getDefaultConvention() {
    return convention;
  }

  @Override
  public KeyName[] getLowCardinalityKeyNames() {
    return LowCardinality.values();
  }

  @Override
  public KeyName[] getHighCardinalityKeyNames() {
    return highCardinality.clone();
  }

  /** Returns the {@code outcome} key value, which all these observations share. */
  static KeyValues outcome(Observation.Context context) {
    return KeyValues.of(
        LowCardinality.OUTCOME.withValue(context.getError() == null ? "success" : "failure"));
  }

  /** Low-cardinality keys, added to both meters and traces. */
  public enum LowCardinality implements KeyName {
    /** The result of the operation: {@code success} or {@code failure}. */
    OUTCOME {
      @Override
      public String asString() {
        return "outcome";
      }
    }
  }

  /** High-cardinality keys, added to traces only. */
  public enum HighCardinality implements KeyName {
    /**
     * The number of the join attempt since the node started. Only the starter's own attempts
     * advance it.
     */
    ATTEMPT {
      @Override
      public String asString() {
        return "attempt";
      }
    },

    /** Name of the node that a message is for. */
    TARGET {
      @Override
      public String asString() {
        return "memberlist.target";
      }
    }
  }
}
