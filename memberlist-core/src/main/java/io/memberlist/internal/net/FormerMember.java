package io.memberlist.internal.net;

/**
 * Marks an entry among the seeds of a join as a former member, whose name has to be verified before
 * any state is exchanged. The mark travels in the text, as {@code name/former+host:port}, so that
 * it passes through every wrapper of {@code Memberlist.join}. No valid seed looks like that.
 *
 * <p>A member that has left in order is marked {@code name/left+host:port}. It may never return, so
 * a join tries it in the background, and it counts nowhere as a seed.
 */
public final class FormerMember {

  private static final String MARK = "former+";

  private static final String LEFT = "left+";

  private FormerMember() {}

  /** Marks {@code name/host:port} as a member that has left. */
  public static String markLeft(String entry) {
    int host = hostIndex(entry);
    return entry.substring(0, host) + LEFT + entry.substring(host);
  }

  /** Returns whether the entry is marked as a member that has left. */
  public static boolean hasLeft(String entry) {
    int host = hostIndex(entry);
    return host > 1 && entry.startsWith(LEFT, host);
  }

  /** Returns the {@code name/host:port} of an entry that is marked as a member that has left. */
  public static String unmarkLeft(String marked) {
    int host = hostIndex(marked);
    return marked.substring(0, host) + marked.substring(host + LEFT.length());
  }

  /** Marks {@code name/host:port}. An entry without a name cannot be verified, and stays a seed. */
  public static String mark(String entry) {
    int host = hostIndex(entry);
    return host <= 1 || Seed.isUrl(entry)
        ? entry
        : entry.substring(0, host) + MARK + entry.substring(host);
  }

  /** Returns whether the entry is marked. */
  public static boolean isMarked(String entry) {
    int host = hostIndex(entry);
    return host > 1 && entry.startsWith(MARK, host);
  }

  /** Returns the entry without its mark, if it has one. */
  public static String unmark(String entry) {
    int host = hostIndex(entry);
    return isMarked(entry)
        ? entry.substring(0, host) + entry.substring(host + MARK.length())
        : entry;
  }

  /** Returns the name in a marked entry, exactly as it is written. */
  public static String name(String marked) {
    return marked.substring(0, hostIndex(marked) - 1);
  }

  /** Returns the {@code host:port} of a marked entry. */
  public static String address(String marked) {
    return marked.substring(hostIndex(marked) + MARK.length());
  }

  private static int hostIndex(String entry) {
    return entry.lastIndexOf('/') + 1;
  }
}
