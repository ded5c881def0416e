package io.memberlist.spring.request;

import io.memberlist.Internal;
import io.memberlist.spring.internal.request.HandlerSearch;
import org.springframework.context.ApplicationContext;

/**
 * Finds the methods that answer requests.
 *
 * @hidden
 */
@Internal
public final class HandlerScan {

  private HandlerScan() {}

  /** Opens the node's requests if a bean has a handler, even if that bean is lazy. */
  public static void registerHandlersIfAny(ApplicationContext context) {
    HandlerSearch.registerHandlersIfAny(context);
  }
}
