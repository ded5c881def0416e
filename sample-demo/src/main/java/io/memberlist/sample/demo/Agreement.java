package io.memberlist.sample.demo;

import io.memberlist.spring.internal.ui.ClusterViews;
import io.memberlist.spring.internal.ui.ClusterViews.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares the member lists of the nodes in this process, to show where they disagree. */
final class Agreement {

  private Agreement() {}

  /**
   * Returns the page's fields {@code matrix} (how each node sees the others) and {@code groups}
   * (which nodes are connected).
   */
  static Map<String, Object> fields(ClusterViews views) {
    var all = views.views();
    var observing = all.stream().filter(View::observing).toList();
    var known = observing.stream().filter(view -> !joining(view, observing, views)).toList();
    return Map.of("matrix", matrix(all), "groups", groups(known));
  }

  /**
   * Returns whether a node is still joining: it and the other nodes do not know each other,
   * although there is no partition.
   */
  private static boolean joining(View view, List<View> observing, ClusterViews views) {
    return observing.size() > 1
        && views.cut().isEmpty()
        && observing.stream()
            .filter(other -> other != view)
            .noneMatch(other ->
                view.memberlist().node(other.name()).isPresent()
                    || other.memberlist().node(view.name()).isPresent());
  }

  private static Map<String, Object> matrix(List<View> views) {
    var names = views.stream().map(View::name).toList();
    return Map.of("names", names, "rows", views.stream().map(view -> row(view, names)).toList());
  }

  /**
   * Returns one character per name: the first letter of that member's state as {@code view} sees
   * it, "-" for the node itself, or "?" for an unknown member. A paused or stopped node's row is
   * all "x".
   */
  private static String row(View view, List<String> names) {
    return view.observing()
        ? names.stream().map(name -> letter(view, name)).collect(Collectors.joining())
        : "x".repeat(names.size());
  }

  private static String letter(View view, String name) {
    return view.name().equals(name)
        ? "-"
        : view.memberlist().node(name).map(node -> node.state().name().substring(0, 1)).orElse("?");
  }

  /**
   * Returns the groups of connected nodes. Two nodes are connected if either sees the other as
   * alive or suspect.
   */
  private static List<List<String>> groups(List<View> observing) {
    var groups = new ArrayList<List<String>>();
    var left = new LinkedHashMap<String, View>();
    observing.forEach(view -> left.put(view.name(), view));
    while (!left.isEmpty()) {
      groups.add(List.copyOf(component(left)));
    }
    return groups;
  }

  private static TreeSet<String> component(Map<String, View> left) {
    var group = new TreeSet<String>();
    var todo = new ArrayList<>(List.of(left.keySet().iterator().next()));
    while (!todo.isEmpty()) {
      var view = left.remove(todo.removeLast());
      if (view != null) {
        group.add(view.name());
        left.values().stream()
            .filter(other -> believes(view, other.name()) || believes(other, view.name()))
            .forEach(other -> todo.add(other.name()));
      }
    }
    return group;
  }

  static boolean believes(View view, String name) {
    return view.memberlist().node(name).filter(node -> !node.state().deadOrLeft()).isPresent();
  }
}
