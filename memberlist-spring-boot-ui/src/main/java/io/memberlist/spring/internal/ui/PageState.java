package io.memberlist.spring.internal.ui;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that a page shows. The difference between two states is sent as a patch.
 *
 * @param fields the JSON of every field except {@code members}
 * @param members the JSON of each member, by name
 */
record PageState(Map<String, String> fields, Map<String, String> members) {

  /** Returns the data of a {@code state} event, including fields that are never patched. */
  String state(long now, Map<String, String> extraFields) {
    var json = new JsonWriter().object().field("t", now);
    fields.forEach((name, value) -> json.name(name).raw(value));
    json.name("members").array();
    members.values().forEach(json::raw);
    json.endArray();
    extraFields.forEach((name, value) -> json.name(name).raw(value));
    return json.endObject().toString();
  }

  /** Returns the data of a {@code patch} event, or null if nothing has changed. */
  @Nullable String patch(PageState before, long now) {
    var changedFields = changed(before.fields, fields);
    var changedMembers = changed(before.members, members);
    var gone = new ArrayList<>(before.members.keySet());
    gone.removeAll(members.keySet());
    List<String> removedFields = new ArrayList<>(before.fields.keySet());
    removedFields.removeAll(fields.keySet());
    if (changedFields.isEmpty()
        && changedMembers.isEmpty()
        && gone.isEmpty()
        && removedFields.isEmpty()) {
      return null;
    }
    var json = new JsonWriter().object().field("t", now);
    changedFields.forEach((name, value) -> json.name(name).raw(value));
    removedFields.forEach(name -> json.name(name).raw("null"));
    if (!changedMembers.isEmpty()) {
      json.name("members").array();
      changedMembers.values().forEach(json::raw);
      json.endArray();
    }
    if (!gone.isEmpty()) {
      json.field("gone", gone);
    }
    return json.endObject().toString();
  }

  private static Map<String, String> changed(Map<String, String> before, Map<String, String> now) {
    var changed = new LinkedHashMap<String, String>();
    now.forEach((name, value) -> {
      if (!value.equals(before.get(name))) {
        changed.put(name, value);
      }
    });
    return changed;
  }
}
