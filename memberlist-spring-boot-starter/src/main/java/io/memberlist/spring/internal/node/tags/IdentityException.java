package io.memberlist.spring.internal.node.tags;

/** Refuses a feature on an instance that could not tell or find the others of its application. */
public final class IdentityException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private static final String STOP =
      " If instances with jobs or requests run without these tags, stop them all for that change";

  private static final String BUILD = " In a build, set the environment variable CI=true.";

  private final String description;
  private final String action;

  private IdentityException(String description, String action) {
    super(description + " " + action);
    this.description = description;
    this.action = action;
  }

  static IdentityException noName(String feature) {
    return new IdentityException(
        ("memberlist.discovery.service-id=application keeps the name that running instances of this"
                + " application have. It has no name of its own, and %s needs one, because all"
                + " applications without a name would count as one.")
            .formatted(feature),
        "Set that property, which is safe in a rolling restart. If no instance is running, set"
            + " spring.application.name instead."
            + BUILD);
  }

  static IdentityException noSeeds(String feature, Object platform) {
    return new IdentityException(
        ("No seed leads to another instance on the platform %s, but %s needs them. Each replica"
                + " would run every job and keep its own caches.")
            .formatted(platform, feature),
        "Set memberlist.join.seeds to a name of all instances, such as a headless Service. If this"
            + " is the only or the first instance, or your code calls join, set"
            + " memberlist.join.seeds=none."
            + BUILD);
  }

  static IdentityException noTagMap(String feature) {
    return new IdentityException(
        "The node's metadata is no map of tags, but %s needs the tag boot.app in it."
            .formatted(feature),
        "Return Tags.encode(map) from your delegate's nodeMeta, or use NodeTags." + STOP + ".");
  }

  static IdentityException noRoom(String feature) {
    return new IdentityException(
        "The application's tags leave no room for the starter's, which %s needs."
            .formatted(feature),
        "Shorten or remove tags under 'memberlist.tags'." + STOP + ".");
  }

  static IdentityException noTags(String feature) {
    return new IdentityException(
        ("The application's own Memberlist bean does not announce the tags boot.app, boot.since and"
                + " boot.life, which %s needs.")
            .formatted(feature),
        "Inject NodeTags, and return Tags.encode(nodeTags.all()) from the nodeMeta of the node's"
            + " delegate."
            + STOP
            + ".");
  }

  /** Returns what is wrong. */
  public String description() {
    return description;
  }

  /** Returns the remedy. */
  public String action() {
    return action;
  }
}
