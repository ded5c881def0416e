package io.memberlist.spring.internal.config;

import java.util.Arrays;
import java.util.Locale;

/** Tells how close two names are. */
public final class Spelling {

  private Spelling() {}

  /**
   * Returns whether two names are at most one edit apart, ignoring case and punctuation. Two edits
   * are allowed if the known name is long or both have the same letters.
   */
  public static boolean isSimilar(String typed, String known) {
    var a = letters(typed);
    var b = letters(known);
    boolean sameLetters = Arrays.equals(a.chars().sorted().toArray(), b.chars().sorted().toArray());
    return editDistance(a, b) <= (sameLetters || b.length() >= 8 ? 2 : 1);
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("\\p{Punct}", "");
  }

  /** Returns the edit distance, in which one swap of neighbouring letters counts as one mistake. */
  static int mistakes(String typed, String known) {
    int fewest = editDistance(typed, known);
    for (int i = 1; i < typed.length(); i++) {
      var swapped = new StringBuilder(typed).deleteCharAt(i).insert(i - 1, typed.charAt(i));
      fewest = Math.min(fewest, 1 + editDistance(swapped.toString(), known));
    }
    return fewest;
  }

  /** Returns the Levenshtein distance. */
  static int editDistance(String a, String b) {
    var row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int changed = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(changed, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
