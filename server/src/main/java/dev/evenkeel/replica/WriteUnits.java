package dev.evenkeel.replica;

import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.GlobalIndex;
import java.util.List;

/// What writes consume of their partition: the items and their entries in local indexes.
///
/// @param globalIndexes whose entries are counted by their own partitions
record WriteUnits(List<GlobalIndex> globalIndexes) {
  long halves(WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Applied applied -> halves(WriteOutcome.Effect.of(applied));
      case WriteOutcome.Each(var parts) ->
          parts.stream()
              .mapToLong(
                  part -> part instanceof WriteOutcome.Part.Done(var done) ? halves(done) : 0)
              .sum();
      case WriteOutcome.Transacted(_, var effects) ->
          // The item costs twice, its entries once.
          effects.stream().mapToLong(effect -> ofItem(effect) + halves(effect)).sum();
      default -> 0;
    };
  }

  private long halves(WriteOutcome.Effect effect) {
    long halves = ofItem(effect);
    for (long ofIndex : effect.indexHalves().values()) {
      halves += ofIndex;
    }
    for (GlobalIndex index : globalIndexes) {
      halves -= effect.indexHalves().getOrDefault(index.name(), 0L);
    }
    return halves;
  }

  private static long ofItem(WriteOutcome.Effect effect) {
    return Capacity.writeHalves(effect.bytesBefore(), effect.bytesAfter());
  }
}
