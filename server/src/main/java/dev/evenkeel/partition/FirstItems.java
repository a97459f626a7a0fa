package dev.evenkeel.partition;

import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.PartitionSchema;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Builds the stored state of a partition that starts with existing items. The result is the same
/// as putting them one by one, but they arrive in key order, so no lookups are needed. Not
/// thread-safe.
public final class FirstItems {
  private final long group;
  private Draft draft;

  /// The item collection of the previous item, and its size so far.
  private @Nullable AttributeValue collection;

  private long collectionBytes;

  public FirstItems(long group) {
    this.group = group;
    this.draft = Draft.ofDecided(group);
  }

  /// Adds an item.
  ///
  /// @param key the item's stored key, which must be greater than all previous keys
  /// @throws IOException if the item is not valid for any table
  public void add(ItemWrite put, byte[] key) throws IOException {
    long before = put.partition().equals(collection) ? collectionBytes : 0;
    WriteOutcome outcome =
        draft.change(put, new Draft.Newest(key, null, before, PartitionSchema.NONE));
    if (!(outcome instanceof WriteOutcome.Applied(_, _, _, long after))) {
      throw new IOException("item was rejected: " + outcome);
    }
    collection = put.partition();
    collectionBytes = after;
  }

  /// Returns a command with the items added since the last call.
  public Command take() {
    Verdict.Entry entry = draft.entry(0);
    draft = Draft.ofDecided(group);
    return new Command(0, 0, entry.growth(), entry.mutations());
  }
}
