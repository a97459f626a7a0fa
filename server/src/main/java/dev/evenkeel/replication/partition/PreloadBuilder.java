package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.PartitionSchema;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Builds the stored state of a partition that starts with existing items. The result is the same
/// as putting them one by one, but they arrive in key order, so no lookups are needed. Not
/// thread-safe.
public final class PreloadBuilder {
  /// Limits one write to the store, because client writes queue behind it.
  private static final int COMMAND_BYTES = 256 << 10;

  /// What an item needs in a command besides its key and attributes. It dominates for tiny items.
  private static final int ITEM_OVERHEAD = 128;

  private final long group;
  private CommandBuilder builder;
  private long bytes;

  /// The item collection of the previous item, and its size so far.
  private @Nullable AttributeValue collection;

  private long collectionBytes;

  public PreloadBuilder(long group) {
    this.group = group;
    this.builder = CommandBuilder.ofDecided(group);
  }

  /// Adds an item.
  ///
  /// @param key the item's stored key, which must be greater than all previous keys
  /// @throws IOException if the item is not valid for any table
  public void add(ItemWrite put, byte[] key) throws IOException {
    long before = put.partition().equals(collection) ? collectionBytes : 0;
    WriteOutcome outcome =
        builder.addWrite(
            put, new CommandBuilder.ItemState(key, null, before, PartitionSchema.NONE));
    if (!(outcome instanceof WriteOutcome.Applied(_, _, _, long after))) {
      throw new IOException("item was rejected: " + outcome);
    }
    collection = put.partition();
    collectionBytes = after;
    bytes += (long) ITEM_OVERHEAD + key.length + put.bytes();
  }

  /// Whether the caller must [#take] the items before it adds more.
  public boolean isFull() {
    return bytes >= COMMAND_BYTES;
  }

  /// Returns a command with the items added since the last call.
  public Command take() {
    Verdict.Entry entry = builder.entry(0);
    bytes = 0;
    builder = CommandBuilder.ofDecided(group);
    return new Command(0, 0, entry.statsDelta(), entry.mutations());
  }
}
