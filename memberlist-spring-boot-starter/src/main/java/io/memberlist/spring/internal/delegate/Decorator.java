package io.memberlist.spring.internal.delegate;

/**
 * Wraps an object. It is used instead of {@code UnaryOperator}, whose beans Spring Cloud Stream
 * would mistake for the application's functions. Its erased {@code apply} signature is the same, so
 * code compiled when {@code NodeDecorator} was a {@code UnaryOperator} still links.
 */
public interface Decorator<T> {

  /** Returns the object to use instead of the target. */
  T apply(T target);
}
