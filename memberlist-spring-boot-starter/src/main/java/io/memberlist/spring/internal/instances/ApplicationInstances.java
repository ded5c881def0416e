package io.memberlist.spring.internal.instances;

import io.memberlist.Node;
import org.jspecify.annotations.Nullable;

/**
 * The one rule for who is an instance: a member whose tag {@link ServiceTags#APP} has the
 * application's name, in upper or lower case. A member without that tag is nobody's instance.
 */
public final class ApplicationInstances {

  private ApplicationInstances() {}

  /** Returns whether a member is an instance of the application. */
  public static boolean runs(@Nullable String application, Node member) {
    return application != null && application.equalsIgnoreCase(member.tags().get(ServiceTags.APP));
  }

  /** Returns whether two members are instances of one application. */
  public static boolean same(Node one, Node other) {
    return runs(one.tags().get(ServiceTags.APP), other);
  }

  /** Returns whether a member is an instance of any application. */
  public static boolean isNamed(Node member) {
    return member.tags().containsKey(ServiceTags.APP);
  }

  /**
   * Returns false for an instance of another application. This only saves traffic, where the
   * receiver itself decides whether a message is for it.
   */
  public static boolean mayRun(String application, Node member) {
    return !isNamed(member) || runs(application, member);
  }
}
