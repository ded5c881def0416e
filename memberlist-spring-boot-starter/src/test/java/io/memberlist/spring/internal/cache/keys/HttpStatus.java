package io.memberlist.spring.internal.cache.keys;

/** A part of a key that has the name of an enum in another package. */
enum HttpStatus {
  OK
}
