package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.cluster.OwnTables.attribute;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cluster.OwnTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The records received from a stream: for each item, its value after each change. An empty string
/// means that the item was deleted. Not thread-safe.
public final class StreamRecords {
  private final Map<String, List<String>> values = new HashMap<>();

  /// @param change the `dynamodb` member of a record
  /// @throws Violation if the record's old image does not match the item's previous record
  public void add(Map<String, AttributeValue> change) {
    String item = OwnTables.id(change.get("Keys"));
    List<String> known = values.computeIfAbsent(item, _ -> new ArrayList<>());
    String old = attribute(change.get("OldImage"), "v");
    if (!old.equals(known.isEmpty() ? "" : known.getLast())) {
      throw new Violation(
          "a stream record of item "
              + item
              + " has the old value '"
              + old
              + "', after records with "
              + known);
    }
    known.add(attribute(change.get("NewImage"), "v"));
  }

  public int size() {
    return values.values().stream().mapToInt(List::size).sum();
  }

  List<String> of(String id) {
    return values.getOrDefault(id, List.of());
  }
}
