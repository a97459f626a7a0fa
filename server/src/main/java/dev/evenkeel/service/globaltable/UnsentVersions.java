package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.KeySchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the writes that an outdated replica has and a peer lacks, in one key range.
///
/// The peer may have been promoted from an earlier copy, so a version below the replica's floor can
/// be missing there too.
///
/// @param self the replica's number
/// @param theirs starts where `own` does, and ends no later
public record UnsentVersions(KeySchema schema, int self, VersionPage own, VersionPage theirs) {
  /// @param next the position at which the list continues; empty at the end
  public record Keys(List<BinaryItem> items, List<BinaryItem> deletions, Bytes next) {}

  Keys list() throws IOException {
    Bytes next = theirs.next().length() == 0 ? own.next() : theirs.next();
    Keys keys = new Keys(new ArrayList<>(), new ArrayList<>(), next);
    Map<Bytes, VersionPage.Entry> unmatched = new LinkedHashMap<>();
    theirs.entries().forEach(entry -> unmatched.put(entry.place(), entry));
    for (VersionPage.Entry entry : own.entries()) {
      boolean isCompared = next.length() == 0 || entry.place().compareTo(next) < 0;
      if (isCompared && isUnsent(entry, unmatched.remove(entry.place()))) {
        (entry.isDeleted() ? keys.deletions : keys.items).add(key(entry));
      }
    }
    // The replica has had every version up to its floor, and has collected their tombstones.
    for (VersionPage.Entry entry : unmatched.values()) {
      if (!entry.isDeleted() && own.floor() > 0 && entry.version().micros() <= own.floor()) {
        keys.deletions.add(key(entry));
      }
    }
    return keys;
  }

  private boolean isUnsent(VersionPage.Entry entry, VersionPage.@Nullable Entry known) {
    if (known != null) {
      // The coordinator repeats an expiry.
      return entry.version().isAbove(known.version()) && !entry.version().isExpiry();
    }
    // Below its floor, the peer has deleted the item. That floor may rest on the abandoned history,
    // so it proves nothing about this region's own recent writes.
    long floor =
        entry.version().replica() == self ? Math.min(own.floor(), theirs.floor()) : theirs.floor();
    return !entry.isDeleted() && entry.version().micros() > floor;
  }

  private BinaryItem key(VersionPage.Entry entry) throws IOException {
    return StoredKeys.keyAt(schema, entry.place());
  }
}
