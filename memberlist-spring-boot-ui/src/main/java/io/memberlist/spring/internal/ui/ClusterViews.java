package io.memberlist.spring.internal.ui;

import io.memberlist.Memberlist;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the nodes whose views of the cluster the page can show. By default that is the
 * application's node. A process with several nodes can replace the bean to show all of them.
 */
public interface ClusterViews {

  /**
   * One node of this process.
   *
   * @param name the name of the node
   * @param memberlist the node
   * @param observing false while the node is killed or frozen
   */
  record View(String name, Memberlist memberlist, boolean observing) {}

  /** Returns the views, the local node's first; never empty. */
  List<View> views();

  /**
   * Returns whether the views of all members are available. Only then can the page show what the
   * whole cluster knows.
   */
  default boolean all() {
    return false;
  }

  /**
   * Returns further fields of the page's state that are derived from all views. Values are strings,
   * numbers, booleans, or lists and maps of them. Called several times a second while a page is
   * open, possibly concurrently.
   */
  default Map<String, Object> shared() {
    return Map.of();
  }

  /**
   * Returns the shards that the node of a view has asked for. Called several times a second while a
   * page is open, possibly concurrently.
   */
  default List<ShardTable> shards(View view) {
    return List.of();
  }

  /**
   * Returns how the node of a view asks its instances and looks up owners, if it can. The source
   * stays the same for as long as that node runs.
   */
  default Optional<OverviewSource> overview(View view) {
    return Optional.empty();
  }

  /** Returns the path of the controls, relative to the context path, or null if there are none. */
  default @Nullable String controls() {
    return null;
  }

  /** Returns the groups of a current partition, or an empty list if there is none. */
  default List<List<String>> cut() {
    return List.of();
  }
}
