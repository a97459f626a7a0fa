package dev.evenkeel.partition;

import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.PartitionSchema;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Works out what a partition stores that begins with items: the same as if they had been put one
/// by one. They come in the order of their keys, so nothing has to be looked up. One thread at a
/// time.
public final class FirstItems {
  private final long group;
  private Draft draft;

  /// The collection of the last item, and its size so far.
  private @Nullable AttributeValue collection;

  private long collectionBytes;

  public FirstItems(long group) {
    this.group = group;
    this.draft = Draft.ofDecided(group);
  }

  /// @param key where the item is stored; behind those of all before
  /// @throws IOException when no table can hold the item
  public void add(ItemWrite put, byte[] key) throws IOException {
    long before = put.partition().equals(collection) ? collectionBytes : 0;
    WriteOutcome outcome =
        draft.change(put, new Draft.Newest(key, null, before, PartitionSchema.NONE));
    if (!(outcome instanceof WriteOutcome.Applied(_, _, _, long after))) {
      throw new IOException("an item was not taken: " + outcome);
    }
    collection = put.partition();
    collectionBytes = after;
  }

  /// What was added since the last call.
  public Command take() {
    Verdict.Entry entry = draft.entry(0);
    draft = Draft.ofDecided(group);
    return new Command(0, 0, entry.growth(), entry.mutations());
  }
}
