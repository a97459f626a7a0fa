package dev.evenkeel.frontend.auth;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A set of access keys plus tombstones for removed IDs. Merging two key rings is commutative and
/// idempotent: the latest change to each ID wins, so a removed key never reappears.
///
/// Nodes exchange key rings as text, with one line per ID:
///
/// ```
/// <id> <changed, epoch ms> <created, epoch s> <secret> [<policy>,<table>,…]
/// <id> <removed, epoch ms>
/// ```
///
/// @param changes the latest change to each ID, in order of arrival
record KeyRing(Map<String, Change> changes) {
  static final KeyRing NONE = new KeyRing(Map.of());

  private static final int REMOVED_FIELDS = 2;
  private static final int KEY_FIELDS = 4;

  /// Orders changes by time, breaking ties the same way on every node.
  private static final Comparator<Change> BY_TIME =
      Comparator.comparingLong(Change::millis)
          .thenComparing(change -> change.key == null)
          .thenComparing(
              change -> change.key == null ? "" : change.key.secret() + " " + change.key.grant());

  /// The latest change to an access key ID.
  ///
  /// @param key the key, or null if it was removed
  /// @param millis the time of the change, by the clock of the machine that made it
  record Change(@Nullable AccessKey key, long millis) {
    /// Returns the change for a key that is unmodified since its creation.
    static Change created(AccessKey key) {
      return new Change(key, key.created().toEpochMilli());
    }
  }

  KeyRing {
    changes = Collections.unmodifiableMap(new LinkedHashMap<>(changes));
  }

  /// Returns the active keys by ID.
  Map<String, AccessKey> keys() {
    Map<String, AccessKey> keys = new LinkedHashMap<>();
    changes.forEach((id, change) -> {
      if (change.key != null) {
        keys.put(id, change.key);
      }
    });
    return Collections.unmodifiableMap(keys);
  }

  /// Returns the time of each removal, by ID.
  Map<String, Long> removals() {
    Map<String, Long> removals = new LinkedHashMap<>();
    changes.forEach((id, change) -> {
      if (change.key == null) {
        removals.put(id, change.millis);
      }
    });
    return removals;
  }

  static KeyRing ofRemovals(Map<String, Long> removals) {
    Map<String, Change> changes = new LinkedHashMap<>();
    removals.forEach((id, millis) -> changes.put(id, new Change(null, millis)));
    return new KeyRing(changes);
  }

  KeyRing withoutSecrets() {
    Map<String, Change> all = new LinkedHashMap<>(changes);
    all.replaceAll((id, change) ->
        change.key == null
            ? change
            : new Change(new AccessKey(id, "-", change.key.created()), change.millis));
    return new KeyRing(all);
  }

  KeyRing with(AccessKey key, long nowMillis) {
    return with(key.id(), key, nowMillis);
  }

  KeyRing without(String id, long nowMillis) {
    return with(id, null, nowMillis);
  }

  /// Records a change with a timestamp later than the previous change to this ID, even if the clock
  /// has gone backwards.
  private KeyRing with(String id, @Nullable AccessKey key, long nowMillis) {
    Map<String, Change> next = new LinkedHashMap<>(changes);
    Change before = next.remove(id);
    long millis = before == null ? nowMillis : Math.max(nowMillis, before.millis + 1);
    next.put(id, new Change(key, millis));
    return new KeyRing(next);
  }

  KeyRing merge(KeyRing other) {
    Map<String, Change> all = new LinkedHashMap<>(changes);
    other.changes.forEach((id, change) ->
        all.merge(id, change, (ours, theirs) -> BY_TIME.compare(ours, theirs) < 0 ? theirs : ours));
    return new KeyRing(all);
  }

  /// @throws IllegalArgumentException if the text is malformed
  static KeyRing parse(String text) {
    Map<String, Change> changes = new LinkedHashMap<>();
    for (String line : text.lines().toList()) {
      String[] fields = line.split(" ", -1);
      boolean hasGrant = fields.length == KEY_FIELDS + 1;
      if (fields.length != REMOVED_FIELDS && fields.length != KEY_FIELDS && !hasGrant) {
        throw new IllegalArgumentException(
            "malformed access key entry with " + fields.length + " fields");
      }
      AccessKey key =
          fields.length == REMOVED_FIELDS
              ? null
              : new AccessKey(
                  fields[0],
                  fields[3],
                  Instant.ofEpochSecond(Long.parseLong(fields[2])),
                  hasGrant ? AccessKey.Grant.parse(fields[KEY_FIELDS]) : null);
      changes.put(fields[0], new Change(key, Long.parseLong(fields[1])));
    }
    return new KeyRing(changes);
  }

  /// Returns the canonical text form, which is identical for equal key rings.
  @Override
  public String toString() {
    List<String> ids = new ArrayList<>(changes.keySet());
    Collections.sort(ids);
    StringBuilder text = new StringBuilder();
    for (String id : ids) {
      Change change = Objects.requireNonNull(changes.get(id));
      text.append(id).append(' ').append(change.millis);
      if (change.key != null) {
        text.append(' ').append(change.key.created().getEpochSecond());
        text.append(' ').append(change.key.secret());
        if (change.key.grant() != null) {
          text.append(' ').append(change.key.grant());
        }
      }
      text.append('\n');
    }
    return text.toString();
  }
}
