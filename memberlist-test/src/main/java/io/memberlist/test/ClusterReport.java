package io.memberlist.test;

/** Attached to a test failure to explain how to reproduce the run. */
public final class ClusterReport extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates a report with the given message and no stack trace. */
  public ClusterReport(String text) {
    super(text, null, false, false);
  }
}
