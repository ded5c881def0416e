package io.memberlist.spring.internal.config.checks;

/** Thrown when an encryption key in the properties is invalid. Never reveals the key. */
public final class InvalidMemberlistKeyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String property;

  /**
   * Creates an exception for the given property.
   *
   * @param property the full name of the property
   * @param problem a sentence that does not reveal the key
   */
  public InvalidMemberlistKeyException(String property, String problem) {
    super("The encryption key in '" + property + "' is not valid: " + problem);
    this.property = property;
  }

  /** Returns the full name of the property, including the index if the key is in a list. */
  public String getProperty() {
    return property;
  }
}
