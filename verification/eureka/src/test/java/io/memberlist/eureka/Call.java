package io.memberlist.eureka;

/**
 * A call, as its caller has printed it.
 *
 * @param start milliseconds since 1970
 * @param answer the host that answered and the registry that listed it, or "lost" and the reason
 */
record Call(long start, long millis, String answer) {

  static Call parse(String line) {
    var words = line.split(" ", 4);
    return new Call(Long.parseLong(words[1]), Long.parseLong(words[2]), words[3]);
  }

  boolean lost() {
    return answer.startsWith("lost ");
  }

  boolean reached(Host host) {
    return answer.startsWith(host.name() + " ");
  }
}
