package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import java.util.Locale;

/// A fault that scrub has found.
///
/// @param table the ID of the table, or 0 for damaged files
/// @param group the partition, or 0 for damaged files
/// @param node the number of the affected node, or 0 if all replicas are affected
/// @param millis when it was last found, on the region clock
/// @param message contains no user data except table and index names
/// @param keys describes some of the affected keys
public record ScrubFinding(
    Kind kind,
    State state,
    long table,
    long group,
    int node,
    long millis,
    String message,
    List<String> keys) {
  /// The names are stored and must never change.
  public enum Kind {
    /// A file fails its checksums.
    FILE,
    /// The replicas differ from each other.
    REPLICA,
    /// The replicas differ from the archive.
    ARCHIVE,
    /// Local index entries or TTL entries differ from their items.
    LOCAL_ENTRIES,
    GLOBAL_INDEX,
    /// A partition's item count or size differs from its contents.
    TOTALS;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// The names are stored and must never change.
  public enum State {
    /// Nothing has been changed.
    OPEN,
    /// The repair has begun, and has not been verified yet.
    REPAIRING,
    /// A later check found no difference.
    RESOLVED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean isResolved() {
    return state == State.RESOLVED;
  }

  boolean hasSameSubject(ScrubFinding other) {
    return kind == other.kind && group == other.group && node == other.node;
  }

  public ScrubFinding with(State next) {
    return new ScrubFinding(kind, next, table, group, node, millis, message, keys);
  }

  AttributeValue encode() {
    return new ItemFields()
        .put("kind", kind.name())
        .put("state", state.name())
        .put("table", table)
        .put("group", group)
        .put("node", node)
        .put("found", millis)
        .put("message", message)
        .putList("keys", keys, AttributeValue.S::new)
        .toValue();
  }

  static ScrubFinding decode(AttributeValue value) {
    ItemFields item = ItemFields.of(value);
    return new ScrubFinding(
        Kind.valueOf(item.text("kind")),
        State.valueOf(item.text("state")),
        item.number("table"),
        item.number("group"),
        (int) item.number("node"),
        item.number("found"),
        item.text("message"),
        item.list("keys", ItemFields::asText));
  }
}
