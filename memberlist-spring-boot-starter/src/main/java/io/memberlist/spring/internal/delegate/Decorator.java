package io.memberlist.spring.internal.delegate;

/**
 * Replaces {@code UnaryOperator} as a bean type, because Spring Cloud Stream would mistake such a
 * bean for one of the application's functions. It is generic so that code compiled against {@code
 * UnaryOperator.apply} still links.
 */
public interface Decorator<T> {

  /** Returns the object to use instead of the target. */
  T apply(T target);
}
