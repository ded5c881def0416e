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

  /** Starts answering requests if any bean, even a lazy one, has a handler method. */
  public static void registerHandlersIfAny(ApplicationContext context) {
    HandlerSearch.registerHandlersIfAny(context);
  }
}
