package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Finds items that a test reads and then overwrites without a condition.
///
/// That is safe under a lock. A conditional write to another item before the read, and a further
/// write to that item afterwards, therefore clear the suspicion. Not thread-safe.
final class LostUpdates {
  private static final int ITEMS_MAX = 1_000;
  private static final int SUSPECTS_MAX = 20;

  /// @param database stands for the database, which a reset replaces
  private record Item(Object database, KeyScope scope) {}

  /// @param readAt the position of the read among the test's requests
  record Suspect(String table, RecordedCall write, long readAt) {}

  /// The positions of the reads that no write has followed, and of the conditional writes.
  private final SequencedMap<Item, Long> reads = new LinkedHashMap<>();

  private final SequencedMap<Item, Long> locks = new LinkedHashMap<>();
  private final List<Suspect> suspects = new ArrayList<>();
  private long position;

  void onResponse(Object database, RecordedCall call, CallEffects effects) {
    position++;
    if (call.response().items() > 0) {
      effects.reads().forEach(scope -> remember(reads, new Item(database, scope)));
    }
    for (CallEffects.Change change : effects.changes()) {
      Item item = new Item(database, KeyScope.of(change.write()));
      @Nullable Long lockedAt = locks.remove(item);
      @Nullable Long readAt = reads.remove(item);
      if (lockedAt != null) {
        suspects.removeIf(suspect -> suspect.readAt > lockedAt);
      }
      if (change.write().condition() != null) {
        remember(locks, item);
      } else if (readAt != null
          && suspects.size() < SUSPECTS_MAX
          && !isGuarded(effects)
          && overwrites(change)) {
        suspects.add(new Suspect(item.scope.table(), call, readAt));
      }
    }
  }

  private void remember(SequencedMap<Item, Long> positions, Item item) {
    positions.putLast(item, position);
    if (positions.size() > ITEMS_MAX) {
      positions.pollFirstEntry();
    }
  }

  /// In a transaction, the condition of any action protects all of them.
  private static boolean isGuarded(CallEffects effects) {
    return !effects.reads().isEmpty()
        || effects.changes().stream().anyMatch(each -> each.write().condition() != null);
  }

  /// Whether the new value appears to be computed from the old one. A put that drops attributes, or
  /// an update that sets a string, needs no earlier read.
  private static boolean overwrites(CallEffects.Change change) {
    @Nullable BinaryItem old = change.oldItem();
    return old != null
        && switch (change.write().change()) {
          case ItemWrite.Change.Put(var item) ->
              !item.toMap().equals(old.toMap())
                  && old.count() > change.write().keyValues().size()
                  && old.toMap().keySet().stream().allMatch(item::has);
          case ItemWrite.Change.Modify(var update) ->
              update.overwrittenNames().stream().anyMatch(name -> isAccumulated(old.get(name)));
          default -> false;
        };
  }

  /// A large number is usually a timestamp, which a later write may replace.
  private static boolean isAccumulated(@Nullable AttributeValue value) {
    return switch (value) {
      case AttributeValue.N(var number) -> number.abs().doubleValue() < 1e9;
      case AttributeValue.L _, AttributeValue.SS _, AttributeValue.NS _, AttributeValue.BS _ ->
          true;
      case null, default -> false;
    };
  }

  List<Suspect> suspects() {
    return suspects;
  }
}
