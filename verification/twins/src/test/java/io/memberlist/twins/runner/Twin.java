package io.memberlist.twins.runner;

/** The ways in which a program runs. */
enum Twin {
  PLAIN("without the starter"),
  ONE("on one instance with the starter"),
  THREE("on three instances");

  private final String text;

  Twin(String text) {
    this.text = text;
  }

  @Override
  public String toString() {
    return text;
  }
}
