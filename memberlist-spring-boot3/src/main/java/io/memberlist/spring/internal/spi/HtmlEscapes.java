package io.memberlist.spring.internal.spi;

import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the HTML escaping of one value, while a serializer of the application writes it. That
 * serializer must still run, because it may mask a text too.
 */
public final class HtmlEscapes {

  private static final Pattern ENTITY =
      Pattern.compile("&(?:#(\\d{1,7})|#[xX](\\p{XDigit}{1,6})|(\\w{2,8}));");

  private static final Map<String, Character> ASCII =
      Map.of("amp", '&', "lt", '<', "gt", '>', "quot", '"', "apos", '\'');

  private final Object value;
  private @Nullable Iterator<?> originals;

  /** Starts on a text, or on a container whose texts are written in their order. */
  public HtmlEscapes(Object value) {
    this.value = value;
  }

  /** Returns the next original text if {@code shown} only escapes it, and else {@code shown}. */
  public @Nullable String undo(@Nullable String shown) {
    if (originals == null) {
      originals = elementsOf(value).stream().filter(String.class::isInstance).iterator();
    }
    var original = originals.hasNext() ? (String) originals.next() : null;
    return original != null && shown != null && escapes(shown, original) ? original : shown;
  }

  /** Like {@link #undo}, for a text that is written as a key. */
  public String undoInKey(String shown) {
    return value instanceof String original && escapes(shown, original) ? original : shown;
  }

  private static Collection<?> elementsOf(Object value) {
    return switch (value) {
      case Collection<?> all -> all;
      case Map<?, ?> map -> map.values();
      case Object[] all -> Arrays.asList(all);
      case Optional<?> one -> one.stream().toList();
      default -> List.of(value);
    };
  }

  private static boolean escapes(String shown, String original) {
    if (shown.indexOf('&') < 0) {
      return false;
    }
    var entity = ENTITY.matcher(shown);
    int at = 0;
    for (int i = 0; i < original.length(); i = original.offsetByCodePoints(i, 1)) {
      int each = original.codePointAt(i);
      if (at == shown.length()) {
        return false;
      } else if (shown.charAt(at) == '&'
          && entity.region(at, shown.length()).lookingAt()
          && standsFor(entity, each)
          && !isLeftAlone(entity, shown, original, i)) {
        at = entity.end();
      } else if (shown.codePointAt(at) == each) {
        at += Character.charCount(each);
      } else {
        return false;
      }
    }
    return at == shown.length();
  }

  /** Some escapers do not escape the ampersand of an entity that the text has already. */
  private static boolean isLeftAlone(Matcher entity, String shown, String original, int at) {
    return original.startsWith(entity.group(), at)
        && !shown.startsWith(entity.group().substring(1), entity.end());
  }

  /** Beyond ASCII, HTML 4 names only Latin and Greek letters, and symbols. */
  private static boolean standsFor(Matcher entity, int character) {
    if (entity.group(3) == null) {
      boolean hex = entity.group(1) == null;
      return character == Integer.parseInt(entity.group(hex ? 2 : 1), hex ? 16 : 10);
    }
    var ascii = ASCII.get(entity.group(3));
    return ascii != null
        ? ascii == character
        : (character >= 0xa0 && character < 0x400) || (character >= 0x2000 && character < 0x2800);
  }
}
