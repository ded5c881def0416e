package io.memberlist.spring.internal.ui;

import io.memberlist.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * The shards of one name, as one node assigns them.
 *
 * @param name the name of the shards
 * @param count their number
 * @param ownerOf returns the member to which a shard is assigned now; must not block
 */
public record ShardTable(String name, int count, IntFunction<Optional<Node>> ownerOf) {

  /** Beyond this count, a page is told only how many shards each member has. */
  private static final int MOST_LISTED = 256;

  /** Supplies the shards of the application's own node. */
  @FunctionalInterface
  public interface Source {

    /** Returns the shards that the application has asked for so far. */
    List<ShardTable> tables();
  }

  static String json(List<ShardTable> tables) {
    var json = new JsonWriter().array();
    tables.forEach(table -> table.write(json));
    return json.endArray().toString();
  }

  private void write(JsonWriter json) {
    var owners = new TreeMap<String, List<Integer>>();
    for (int shard = 0; shard < count; shard++) {
      var owner = ownerOf.apply(shard);
      if (owner.isPresent()) {
        owners.computeIfAbsent(owner.get().name(), member -> new ArrayList<>()).add(shard);
      }
    }
    json.object().field("name", name).field("count", count).name("owners").array();
    owners.forEach((member, numbers) -> {
      json.object().field("n", member).field("count", numbers.size());
      if (count <= MOST_LISTED) {
        json.name("numbers").any(numbers);
      }
      json.endObject();
    });
    json.endArray().endObject();
  }
}
