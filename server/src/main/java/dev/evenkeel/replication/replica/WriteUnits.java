package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.GlobalIndex;
import java.util.List;

/// Computes the capacity that writes consume in their own partition, for the items and their local
/// index entries.
///
/// @param globalIndexes the indexes to exclude, because their own partitions count their entries
record WriteUnits(List<GlobalIndex> globalIndexes) {
  long halves(WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Applied applied -> halves(WriteOutcome.Effect.of(applied));
      case WriteOutcome.Batch(var parts) ->
          parts.stream()
              .mapToLong(
                  part -> part instanceof WriteOutcome.Part.Done(var done) ? halves(done) : 0)
              .sum();
      case WriteOutcome.Transacted(_, var effects) ->
          // In a transaction the item is charged twice and its index entries once.
          effects.stream().mapToLong(effect -> effect.itemHalves() + halves(effect)).sum();
      default -> 0;
    };
  }

  private long halves(WriteOutcome.Effect effect) {
    long halves = effect.itemHalves();
    for (long ofIndex : effect.entryHalves().values()) {
      halves += ofIndex;
    }
    for (GlobalIndex index : globalIndexes) {
      halves -= effect.indexHalves().getOrDefault(index.name(), 0L);
    }
    return halves;
  }
}
