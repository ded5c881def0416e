package io.memberlist.research.experiment;

/** Selects how thoroughly an experiment is run. */
public enum Profile {
  /** Runs a few cases as part of the build. Pass criteria allow for the confidence interval. */
  QUICK,
  /** Runs many cases, before a release. Pass criteria apply to the measured value itself. */
  FULL
}
