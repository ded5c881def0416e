package io.memberlist.spring.internal;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Determines this application's name, and which members are instances of an application.
 *
 * <p>A member names its application in a tag. The tag can be missing, for example if a {@code
 * Delegate} supplies the metadata, if the application's own tags leave no room, or if the member
 * does not use this starter.
 */
public final class ApplicationInstances {

  /** Whether a member is an instance of an application. */
  public enum Match {
    YES,
    NO,
    /** The member names no application. */
    UNKNOWN
  }

  private ApplicationInstances() {}

  /** Returns the name of this application. A blank property counts as unset. */
  public static String nameIn(Environment environment) {
    return nameIn(environment, environment.getProperty("memberlist.discovery.service-id"));
  }

  /**
   * Like {@link #nameIn(Environment)}, but takes the value of {@code service-id} as an argument.
   */
  public static String nameIn(Environment environment, @Nullable String serviceId) {
    return Stream.of(serviceId, environment.getProperty("spring.application.name"))
        .filter(StringUtils::hasText)
        .findFirst()
        .orElse("application");
  }

  /** Compares an application name with the one in a member's tag, ignoring case. */
  public static Match match(String application, Node member) {
    var announced = member.tags().get(ServiceTags.APP);
    if (announced == null || announced.isBlank()) {
      return Match.UNKNOWN;
    }
    return announced.equalsIgnoreCase(application) ? Match.YES : Match.NO;
  }

  /**
   * Returns whether a member announces this application name or none. One that announces none may
   * still belong to another application.
   */
  public static boolean mayRun(String application, Node member) {
    return match(application, member) != Match.NO;
  }

  /** Returns whether a member has the application name tag, which Spring applications set. */
  public static boolean isNamed(Node member) {
    return member.tags().containsKey(ServiceTags.APP);
  }

  /**
   * Returns whether a member seems to be a Spring application: it has the application name tag, or
   * the same kind of metadata, tag keys and protocol versions as the local node.
   */
  public static boolean looksLikeOne(Node member, Memberlist node) {
    return isNamed(member)
        || node.node(node.config().name())
            .filter(local -> local.tags().keySet().equals(member.tags().keySet()))
            .filter(local -> bothOrNeitherHaveMetadata(local, member))
            .filter(local -> local.versions().equals(member.versions()))
            .isPresent();
  }

  /**
   * Returns whether two members take part in the same coordinator election. Application names are
   * compared ignoring case.
   */
  public static boolean shareCoordinator(Node one, Node other) {
    return haveSameTag(one, other) && (isNamed(one) || bothOrNeitherHaveMetadata(one, other));
  }

  /**
   * Returns whether two members have the same caches, judging by their application name or, if
   * neither has one, by their tag keys.
   */
  public static boolean haveSameCaches(Node one, Node other) {
    return haveSameTag(one, other)
        && (isNamed(one) || one.tags().keySet().equals(other.tags().keySet()));
  }

  private static boolean haveSameTag(Node one, Node other) {
    var name = one.tags().get(ServiceTags.APP);
    return name == null
        ? !isNamed(other)
        : name.equalsIgnoreCase(other.tags().get(ServiceTags.APP));
  }

  private static boolean bothOrNeitherHaveMetadata(Node one, Node other) {
    return (one.meta().length == 0) == (other.meta().length == 0);
  }
}
