package io.memberlist.spring.internal.ui;

import io.memberlist.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the owners of shards with the previous ones, and says which have moved. */
final class ShardMoves {

  private static final int MOST_NUMBERS = 12;
  private static final int MOST_MOVES = 8;

  private record Move(String from, String to) {}

  /** The last known owner of each shard, by the name of the shards. */
  private final Map<String, @Nullable String[]> owners = new HashMap<>();

  /** Returns a sentence for each name of shards that have moved since the previous call. */
  List<String> since(List<ShardTable> tables) {
    var sentences = new ArrayList<String>();
    for (var table : tables) {
      var moves = moves(table);
      if (!moves.isEmpty()) {
        sentences.add(table.name() + ": " + describe(moves));
      }
    }
    return sentences;
  }

  private Map<Move, List<Integer>> moves(ShardTable table) {
    var known = owners.computeIfAbsent(table.name(), name -> new String[table.count()]);
    var moves = new LinkedHashMap<Move, List<Integer>>();
    for (int shard = 0; shard < Math.min(known.length, table.count()); shard++) {
      var before = known[shard];
      var now = table.ownerOf().apply(shard).map(Node::name).orElse(before);
      if (before != null && now != null && !before.equals(now)) {
        moves.computeIfAbsent(new Move(before, now), move -> new ArrayList<>()).add(shard);
      }
      known[shard] = now;
    }
    return moves;
  }

  private static String describe(Map<Move, List<Integer>> moves) {
    if (moves.size() > MOST_MOVES) {
      return moves.values().stream().mapToInt(List::size).sum() + " shards moved";
    }
    return moves.entrySet().stream()
        .map(each ->
            "%s moved from %s to %s"
                .formatted(numbers(each.getValue()), each.getKey().from(), each.getKey().to()))
        .collect(Collectors.joining("; "));
  }

  private static String numbers(List<Integer> shards) {
    if (shards.size() > MOST_NUMBERS) {
      return shards.size() + " shards";
    }
    return (shards.size() == 1 ? "shard " : "shards ")
        + shards.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
