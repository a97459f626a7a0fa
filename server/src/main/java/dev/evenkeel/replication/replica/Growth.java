package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import java.util.List;

/// Decides which writes a partition rejects to protect the [DiskReserve].
final class Growth {
  static final WriteOutcome REJECTION =
      new WriteOutcome.Unavailable(
          "the disks of the partition's replicas are nearly full; delete items or tables, add nodes, or enlarge the disks");

  static final WriteOutcome DELETE_REJECTION =
      new WriteOutcome.Unavailable(
          "the disks of the partition's replicas are too full to record this change; delete tables, add nodes, or enlarge the disks");

  private Growth() {}

  /// Whether an evaluated write stores items without reducing their total size. An overwrite of the
  /// same size counts, because the old value stays on disk for a while.
  static boolean addsData(WriteOutcome outcome) {
    List<WriteOutcome.Effect> effects =
        switch (outcome) {
          case WriteOutcome.Applied applied -> List.of(WriteOutcome.Effect.of(applied));
          case WriteOutcome.Transacted transacted -> transacted.effects();
          case WriteOutcome.Batch(var parts) ->
              parts.stream()
                  .filter(WriteOutcome.Part.Done.class::isInstance)
                  .map(part -> ((WriteOutcome.Part.Done) part).effect())
                  .toList();
          default -> List.of();
        };
    long after = effects.stream().mapToLong(WriteOutcome.Effect::bytesAfter).sum();
    return after > 0 && after >= effects.stream().mapToLong(WriteOutcome.Effect::bytesBefore).sum();
  }

  /// Whether the actions only check and delete items. The effect of a check looks like an
  /// overwrite.
  static boolean storesNothing(List<TransactionAction> actions) {
    return actions.stream()
        .map(action -> action.write().change())
        .allMatch(change ->
            change instanceof ItemWrite.Change.Check || change instanceof ItemWrite.Change.Delete);
  }
}
