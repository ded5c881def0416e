package io.memberlist.spring.internal.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** Records for the endpoint's smaller responses. */
public final class OperationDescriptors {

  private OperationDescriptors() {}

  /** The members, local node first. */
  public record Members(List<MemberDescriptor> members) implements OperationResponseBody {}

  /** The most recent events, newest first. */
  public record Events(List<EventDescriptor> events) implements OperationResponseBody {}

  /** The keyring, primary key first. */
  public record Keys(boolean enabled, List<Key> keys) implements OperationResponseBody {}

  /**
   * Description of a key, without its value.
   *
   * @param fingerprint first 8 bytes of SHA-256 in hexadecimal digits
   * @param bits 128, 192 or 256
   * @param primary whether it is the primary key, which encrypts outgoing messages
   */
  public record Key(String fingerprint, int bits, boolean primary) {}

  /**
   * The result of a change of keys on all members.
   *
   * @param members the members, all of which have confirmed it
   * @param keys the fingerprints of the keys that any member holds
   * @param changed whether the keys of any member have changed
   * @param outdated the members that would restart with an old key
   * @param warning a note that members are outdated, or that no member held the key to remove;
   *     otherwise null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record KeyChange(
      List<String> members,
      List<String> keys,
      boolean changed,
      List<String> outdated,
      @Nullable String warning)
      implements OperationResponseBody {}

  /**
   * The reason a change of keys on all members was refused.
   *
   * @param members the problem and its remedy for each member that blocks the change, by name
   */
  public record Obstacles(String error, Map<String, String> members)
      implements OperationResponseBody {}

  /** The effective configuration, keyed by property name. */
  public record Configuration(Map<String, Object> config) implements OperationResponseBody {}

  /**
   * A setting's effective value and where it came from.
   *
   * @param value number, boolean, string, list or map; null if there is none
   * @param source {@code preset}, {@code property} or {@code customizer}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Setting(@Nullable Object value, String source) {}

  /** A secret setting, of which only its presence is shown. */
  public record Secret(boolean set) {}

  /**
   * The result of a join.
   *
   * @param contacted the number of other nodes' addresses that accepted the join
   * @param failures the failure reason for each seed, if the join failed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Joined(int contacted, @Nullable Map<String, String> failures)
      implements OperationResponseBody {}

  /** The result of a leave operation. */
  public record Left(boolean left) implements OperationResponseBody {}

  /** The node's status: {@code STOPPED}, {@code RUNNING} or {@code LEFT}. */
  public record Status(String status) implements OperationResponseBody {}

  /** The application tags of the local node. */
  public record OwnTags(Map<String, String> tags) implements OperationResponseBody {}

  /**
   * The reason a request was rejected.
   *
   * @param error the error message
   * @param property the request field or configuration property that caused the error, if any
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Failure(String error, @Nullable String property) implements OperationResponseBody {}
}
