package io.memberlist.internal.net;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a text that lists several seeds. */
public final class SeedList {

  /**
   * Matches a host and port with spaces around the colon, as in YAML. The pattern limits a host to
   * 255 characters and never backtracks, so matching takes linear time.
   */
  private static final Pattern APART =
      Pattern.compile(
          "(?<=^|[\\s,;\"'/])([^\\s\\h,;:\\[]{1,255}+|\\[[^\\s\\]]{0,255}+])"
              + "\\h*+:\\h*+(?=\\d{1,5}(?:[\\s,;\"'\\]]|$))");

  private SeedList() {}

  /**
   * Returns the seeds in some texts, separated by line ends, spaces, commas or semicolons. Empty
   * entries and comments are left out.
   */
  public static List<String> of(Collection<String> texts) {
    var entries = new ArrayList<String>();
    for (var text : texts) {
      text.lines()
          .filter(line -> !line.stripLeading().startsWith("#"))
          .forEach(line -> split(APART.matcher(line).replaceAll("$1:"), entries));
    }
    return entries;
  }

  /** Splits a line. A node name may contain spaces, so the words before a slash are one name. */
  private static void split(String line, List<String> entries) {
    var hosts = new ArrayList<String>(); // these may turn out to begin a node name
    int from = 0;
    int wordFrom = 0;
    for (int i = 0; i <= line.length(); i++) {
      if (i < line.length() && !PlainText.separates(line.charAt(i))) {
        continue;
      }
      var word = line.substring(wordFrom, i);
      var host = host(word);
      if (hosts.isEmpty()) {
        from = wordFrom;
      }
      wordFrom = i + 1;
      if (host.indexOf('/') >= 0 && !Seed.isUrl(host)) {
        entries.add(PlainText.of(line.substring(from, i)));
        hosts.clear();
      } else if (!host.isEmpty()) {
        hosts.add(Seed.isUrl(host) ? Seed.authority(host) : host); // a URL may have a password
        if (Seed.isUrl(host) || endsInPort(host)) {
          entries.addAll(hosts);
          hosts.clear();
        }
      }
    }
    entries.addAll(hosts);
  }

  /** Strips the quotes, brackets and dashes of a YAML or JSON list from a word. */
  private static String host(String word) {
    var bare = word.equals("-") ? "" : word.replace("\"", "").replace("'", "");
    long open = bare.chars().filter(c -> c == '[').count();
    long closed = bare.chars().filter(c -> c == ']').count();
    if (open > closed && bare.startsWith("[")) {
      return bare.substring(1);
    }
    return closed > open && bare.endsWith("]") ? bare.substring(0, bare.length() - 1) : bare;
  }

  private static boolean endsInPort(String host) {
    int colon = host.lastIndexOf(':');
    return colon >= 0
        && colon < host.length() - 1
        && host.substring(colon + 1).chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
