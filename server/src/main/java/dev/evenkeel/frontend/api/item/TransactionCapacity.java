package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Capacity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Computes a transaction's consumed capacity, keyed by the table names given in the request. A
/// transaction costs twice as much as the same individual reads or writes. Each method takes the
/// table name of every action, in order.
public final class TransactionCapacity {
  private TransactionCapacity() {}

  /// @param effects one per action
  public static SequencedMap<String, ConsumedCapacity> written(
      List<String> tables, List<TransactionAction> actions, List<WriteOutcome.Effect> effects) {
    SequencedMap<String, ConsumedCapacity> consumed = new LinkedHashMap<>();
    for (int i = 0; i < effects.size(); i++) {
      WriteOutcome.Effect effect = effects.get(i);
      long halves = effect.itemHalves();
      consumed
          .computeIfAbsent(
              tables.get(i), name -> new ConsumedCapacity(name).of("WriteCapacityUnits"))
          .table(Capacity.HALVES * halves)
          .indexes(actions.get(i).write().table(), effect.indexHalves());
    }
    return consumed;
  }

  /// @param items one per action; null for an item that does not exist
  public static SequencedMap<String, ConsumedCapacity> read(
      List<String> tables, List<@Nullable BinaryItem> items, AdmittedRouter router) {
    return ofSizes(
        tables,
        IntStream.range(0, items.size())
            .mapToObj(i -> router.billedSize(tables.get(i)).of(items.get(i)))
            .toList());
  }

  private static SequencedMap<String, ConsumedCapacity> ofSizes(
      List<String> tables, List<Long> sizes) {
    SequencedMap<String, ConsumedCapacity> consumed = new LinkedHashMap<>();
    for (int i = 0; i < sizes.size(); i++) {
      consumed
          .computeIfAbsent(
              tables.get(i), name -> new ConsumedCapacity(name).of("ReadCapacityUnits"))
          .table(Capacity.HALVES * Capacity.readHalves(sizes.get(i), true));
    }
    return consumed;
  }

  /// Returns the cost of an idempotent retry of a committed transaction, which is the cost of
  /// reading its items. Blocks.
  public static SequencedMap<String, ConsumedCapacity> repeated(
      List<String> tables, List<TransactionAction> actions, AdmittedRouter router) {
    List<CompletableFuture<Long>> reads = new ArrayList<>();
    for (TransactionAction action : actions) {
      CompletableFuture<Long> read = new CompletableFuture<>();
      router.read(
          action.write().table(),
          action.write().partition(),
          action.write().sort(),
          false,
          outcome ->
              read.complete(
                  outcome instanceof ReadOutcome.Item(var item)
                      ? router.billedSize(action.write().table().name()).of(item)
                      : 0));
      reads.add(read);
    }
    return ofSizes(tables, reads.stream().map(CompletableFuture::join).toList());
  }
}
