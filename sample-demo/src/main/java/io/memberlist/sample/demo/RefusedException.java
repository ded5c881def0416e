package io.memberlist.sample.demo;

import org.springframework.http.HttpStatus;

/** Thrown when a command is refused. The page shows the message to the visitor. */
final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient HttpStatus status;

  RefusedException(HttpStatus status, String message) {
    super(message);
    this.status = status;
  }

  HttpStatus status() {
    return status;
  }
}
