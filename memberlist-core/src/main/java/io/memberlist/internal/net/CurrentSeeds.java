package io.memberlist.internal.net;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A source of rejoin seeds whose latest answer replaces its earlier ones.
 *
 * @param source supplies the seeds that count now
 * @param withdrawn whether the seed of an earlier join came from this source, which has dropped it
 */
public record CurrentSeeds(Supplier<List<String>> source, Predicate<String> withdrawn)
    implements Supplier<List<String>> {

  @Override
  public List<String> get() {
    return source.get();
  }
}
