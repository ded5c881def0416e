package io.memberlist.cluster.request;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A kind of request, on which the asker and the answering members agree.
 *
 * @param name 1 to 255 bytes of UTF-8; the only part of the type that travels
 * @param request converts the request
 * @param answer converts an answer
 */
public record RequestType<Q, A>(String name, Codec<Q> request, Codec<A> answer) {

  /** Checks the name. */
  public RequestType {
    int length = name.getBytes(UTF_8).length;
    if (length == 0 || length > 255) {
      throw new IllegalArgumentException(
          "the name of a request must have 1 to 255 bytes, but '" + name + "' has " + length);
    }
  }
}
