package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import org.jspecify.annotations.Nullable;

/** Thrown when an endpoint operation fails. It carries the HTTP status and the response body. */
final class EndpointException extends RuntimeException {

  private static final long serialVersionUID = 1L;
  static final int BAD_REQUEST = 400;
  static final int NOT_FOUND = 404;
  static final int METHOD_NOT_ALLOWED = 405;
  static final int CONFLICT = 409;
  static final int BAD_GATEWAY = 502;
  static final int UNAVAILABLE = 503;
  static final int GATEWAY_TIMEOUT = 504;

  private final int status;
  private final transient Object body;

  EndpointException(int status, Object body, String message) {
    super(message);
    this.status = status;
    this.body = body;
  }

  static EndpointException of(int status, String error, @Nullable String property) {
    return new EndpointException(status, new OperationDescriptors.Failure(error, property), error);
  }

  static EndpointException badRequest(String error, String property) {
    return of(BAD_REQUEST, error, property);
  }

  static EndpointException notFound(String error) {
    return of(NOT_FOUND, error, null);
  }

  static EndpointException conflict(String error) {
    return of(CONFLICT, error, null);
  }

  /** Creates an exception for a node whose status does not allow the operation. */
  static EndpointException status(Memberlist.Status status) {
    int code = status == Memberlist.Status.STOPPED ? UNAVAILABLE : CONFLICT;
    return new EndpointException(
        code, new OperationDescriptors.Status(status.name()), "the node is " + status);
  }

  int status() {
    return status;
  }

  Object body() {
    return body;
  }
}
