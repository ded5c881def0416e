package io.memberlist.spring.internal.delegate;

/**
 * Stands in for {@code UnaryOperator} in the type of a bean, which Spring Cloud Stream would take
 * for one of the application's functions. It is generic so that code which was compiled against
 * {@code UnaryOperator.apply} still links.
 */
public interface Decorator<T> {

  /** Returns what takes the place of the target. */
  T apply(T target);
}
