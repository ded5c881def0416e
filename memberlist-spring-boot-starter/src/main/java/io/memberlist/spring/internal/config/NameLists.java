package io.memberlist.spring.internal.config;

import io.memberlist.internal.text.SettingText;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads a property that lists the names of caches, beans or jobs. */
public final class NameLists {

  private NameLists() {}

  /**
   * Splits the values into words and strips stray quotes, which remain when Spring splits a quoted
   * list at its commas.
   */
  public static List<String> words(Collection<String> typed) {
    return SettingText.list(typed).stream()
        .map(word -> word.replaceAll("^[\"']|[\"']$", ""))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /** Splits the values only at commas, because a name may contain spaces. */
  public static Set<String> items(Collection<String> typed) {
    var items = new LinkedHashSet<String>();
    for (var item : typed) {
      for (var name : item.split(",", -1)) {
        items.add(SettingText.plain(name));
      }
    }
    return items;
  }
}
