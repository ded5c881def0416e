package io.memberlist.cluster.keys;

import static io.memberlist.internal.UntrustedText.escape;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says which members have kept a call of {@link KeyRotation} from finishing. Repeat the call. */
public final class KeyRotationException extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private static final int MEMBERS_IN_MESSAGE = 5;

  private final TreeMap<String, String> members;

  /** Creates the exception from the obstacle of each member, as in "has not answered". */
  public KeyRotationException(Map<String, String> members) {
    super(describe(new TreeMap<>(members)));
    this.members = new TreeMap<>(members);
  }

  private static String describe(SortedMap<String, String> members) {
    int more = members.size() - MEMBERS_IN_MESSAGE;
    return members.entrySet().stream()
        .limit(MEMBERS_IN_MESSAGE)
        .map(each -> "Member '" + escape(each.getKey()) + "' " + escape(each.getValue()) + ".")
        .collect(Collectors.joining(" ", "", more > 0 ? " There are " + more + " more." : ""));
  }

  /** Returns the obstacle and its remedy, by the name of the member. */
  public SortedMap<String, String> members() {
    return Collections.unmodifiableSortedMap(members);
  }
}
