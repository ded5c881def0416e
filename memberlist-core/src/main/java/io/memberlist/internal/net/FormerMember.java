package io.memberlist.internal.net;

/**
 * Marks an entry among the seeds of a join as a former member, whose name has to be verified before
 * any state is exchanged. The mark travels in the text, as {@code name/former+host:port}, so that
 * it passes through every wrapper of {@code Memberlist.join}. No valid seed looks like that.
 */
public final class FormerMember {

  private static final String MARK = "former+";

  private FormerMember() {}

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
