package io.memberlist.cli.agent;

import io.memberlist.cli.Blob;
import io.memberlist.cli.DurationConverter;
import io.memberlist.internal.net.Seed;
import io.memberlist.transport.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON fields of an agent command. Accessors throw {@link IllegalArgumentException} if a field
 * is malformed, or required but missing.
 */
record Arguments(Map<String, @Nullable Object> fields) {

  private static final int NO_PORT = 0;

  /** Returns the field as text, or an empty string if it is missing. */
  String text(String name) {
    var value = fields.get(name);
    return value == null ? "" : value.toString();
  }

  /** Returns the field as text, and throws if it is missing or empty. */
  String required(String name) {
    var text = text(name);
    if (text.isEmpty()) {
      throw new IllegalArgumentException(name + " is missing");
    }
    return text;
  }

  boolean off() {
    return text("op").equals("off");
  }

  boolean flag(String name) {
    return switch (text(name)) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException(
              name + " is \"" + text(name) + "\": expected true or false");
    };
  }

  byte[] payload() {
    return Blob.payload(fields);
  }

  /** Returns the {@code count} field, by default 1. */
  long count() {
    var count = fields.get("count");
    if (count == null) {
      return 1;
    }
    if (count instanceof Long number && number > 0) {
      return number;
    }
    throw new IllegalArgumentException("count is " + count + ": expected at least 1");
  }

  Duration timeout() {
    var text = text("timeout");
    return text.isEmpty() ? Duration.ofSeconds(10) : DurationConverter.parse(text);
  }

  /** Returns the {@code addrs} list, or else the single {@code addr}. */
  List<String> addresses() {
    if (fields.get("addrs") instanceof List<?> list) {
      return list.stream().map(String::valueOf).toList();
    }
    return List.of(required("addr"));
  }

  /** Returns the {@code addr} field together with the optional node {@code name}. */
  Address destination() {
    var name = text("name");
    return new Address(address(), name.isEmpty() ? null : name);
  }

  /** Resolves the {@code addr} field, which must be {@code host:port}. */
  InetSocketAddress address() {
    var text = required("addr");
    var place = Seed.parse(text, NO_PORT);
    if (place.port() == NO_PORT) {
      throw new IllegalArgumentException("addr is \"" + text + "\": expected host:port");
    }
    try {
      return new InetSocketAddress(InetAddress.getByName(place.host()), place.port());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("addr is \"" + text + "\": unknown host", e);
    }
  }
}
