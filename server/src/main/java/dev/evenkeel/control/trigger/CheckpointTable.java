package dev.evenkeel.control.trigger;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.control.availability.InternalItems;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.stream.Checkpoints;
import dev.evenkeel.data.stream.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores the [ShardState]s of one trigger in [InternalTable#TRIGGERS]. An item has the trigger's
/// UUID as its partition key, and `<generation>/<shard ID>` as its sort key. Methods block.
final class CheckpointTable implements Checkpoints {
  private final TriggerContext context;
  private final AttributeValue uuid;
  private final String prefix;

  CheckpointTable(TriggerContext context, Trigger trigger) {
    this.context = context;
    this.uuid = new AttributeValue.S(trigger.uuid());
    this.prefix = trigger.positions().generation() + "/";
  }

  @Override
  public @Nullable Position get(String shardId) throws IOException {
    @Nullable ShardState state = read(shardId);
    return state == null ? null : state.position();
  }

  @Override
  public void putIfAbsent(String shardId, Position position) throws IOException {
    var _ = replace(shardId, null, ShardState.at(position));
  }

  /// The consumer calls this only for a shard that it has lost.
  @Override
  public void finish(String shardId) throws IOException {
    @Nullable ShardState before = read(shardId);
    ShardState.Outcomes outcomes =
        (before == null ? ShardState.Outcomes.NONE : before.outcomes().recovered())
            .lost(shardId + " expired with unread records", context.nowMillis());
    ShardState next =
        new ShardState(new Position.Finished(), ShardState.Claim.RELEASED, 0, outcomes);
    if (!replace(shardId, before, next)) {
      finish(shardId);
    }
  }

  @Nullable ShardState read(String shardId) throws IOException {
    @Nullable BinaryItem item = items().get(uuid, sortKey(shardId));
    return item == null ? null : decode(item);
  }

  /// Stores a state, and returns false if the stored one is not the expected one.
  ///
  /// @param expected null if there must be none
  boolean replace(String shardId, @Nullable ShardState expected, ShardState next)
      throws IOException {
    return items().putIf(item(shardId, next), expected == null ? null : item(shardId, expected));
  }

  /// Returns the states of the current generation.
  List<ShardState> all() throws IOException {
    List<ShardState> states = new ArrayList<>();
    for (BinaryItem item : items().collection(uuid)) {
      if (ItemFields.of(item).text(InternalTable.SORT_KEY).startsWith(prefix)) {
        states.add(decode(item));
      }
    }
    return states;
  }

  /// Deletes the states of all generations, and returns whether there were none.
  boolean clear() throws IOException {
    List<BinaryItem> all = items().collection(uuid);
    for (BinaryItem item : all) {
      items().delete(item);
    }
    return all.isEmpty();
  }

  private BinaryItem item(String shardId, ShardState state) {
    return state
        .encode()
        .put(InternalTable.PARTITION_KEY, uuid)
        .put(InternalTable.SORT_KEY, sortKey(shardId))
        .toItem();
  }

  /// The table accepts ordinary writes, so an item may be anything.
  private static ShardState decode(BinaryItem item) throws IOException {
    try {
      return ShardState.decode(ItemFields.of(item));
    } catch (IllegalStateException | IllegalArgumentException | ClassCastException e) {
      throw new IOException("a trigger's checkpoint is invalid: " + e.getMessage(), e);
    }
  }

  private AttributeValue sortKey(String shardId) {
    return new AttributeValue.S(prefix + shardId);
  }

  private InternalItems items() throws IOException {
    @Nullable Table table = context.tables().find(InternalTable.TRIGGERS);
    if (table == null) {
      throw new IOException("the table of the triggers' checkpoints is not active yet");
    }
    return new InternalItems(context.router(), table.schema(), "the triggers' checkpoints");
  }
}
