package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Attempt;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.item.Interference.PastState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Applies admission control to client requests before passing them to the router. Each request
/// takes tokens from its table first and settles the difference once its consumed capacity is
/// known. Throttling is reported like any other rejection. Thread-safe.
public final class AdmittedRouter {
  private final RequestRouter router;
  private final Catalogue catalogue;
  private final TableAdmission admission;
  private final Interference interference;
  private final Runnable countThrottled;

  private final TieOrder ties;

  AdmittedRouter(
      RequestRouter router,
      Catalogue catalogue,
      TableAdmission admission,
      Interference interference,
      TieOrder ties) {
    this(router, catalogue, admission, interference, ties, admission::throttledRequest);
  }

  private AdmittedRouter(
      RequestRouter router,
      Catalogue catalogue,
      TableAdmission admission,
      Interference interference,
      TieOrder ties,
      Runnable countThrottled) {
    this.ties = ties;
    this.interference = interference;
    this.router = router;
    this.catalogue = catalogue;
    this.admission = admission;
    this.countThrottled = countThrottled;
  }

  AdmittedRouter with(TableAdmission other, Interference faults) {
    return new AdmittedRouter(router, catalogue, other, faults, ties);
  }

  /// Returns a router for one batch request. The batch counts as one throttled request, however
  /// many of its items are throttled.
  public AdmittedRouter forBatch() {
    AtomicBoolean counted = new AtomicBoolean();
    return new AdmittedRouter(
        router,
        catalogue,
        admission,
        interference,
        ties,
        () -> {
          if (!counted.getAndSet(true)) {
            countThrottled.run();
          }
        });
  }

  public BilledSize billedSize(String tableNameOrArn) {
    return BilledSize.in(catalogue.find(tableNameOrArn));
  }

  /// See [RequestRouter#write].
  public void write(ItemWrite write, Consumer<WriteOutcome> done) {
    Attempt.onSend();
    @Nullable Table table = catalogue.find(write.table().name());
    if (table == null) {
      router.write(write, done);
      return;
    }
    interference.beforeWrite(write);
    if (interference.conflicts(table)) {
      done.accept(new WriteOutcome.Conflict());
      return;
    }
    long taken = estimatedHalves(write);
    ApiException rejection = admit(table, taken, admission.forwards(table));
    if (rejection != null) {
      admission.hot().recordRequest(table.id(), write.partition(), true);
      countThrottled.run();
      done.accept(new WriteOutcome.Rejected(rejection));
      return;
    }
    router.write(
        write,
        outcome -> {
          if (isThrottled(outcome)) {
            countThrottled.run();
          }
          if (outcome instanceof WriteOutcome.Applied) {
            interference.afterWrite(write);
          }
          settle(table, taken, outcome);
          done.accept(toClientOutcome(table, write, withLiteralError(table, write, outcome)));
        });
  }

  /// See [ItemWrite#literalError].
  private static WriteOutcome withLiteralError(Table table, ItemWrite write, WriteOutcome outcome) {
    @Nullable ApiException error =
        outcome instanceof WriteOutcome.ConditionFailed
            ? write.literalError(table.derivedState().maintained())
            : null;
    return error == null ? outcome : new WriteOutcome.Rejected(error);
  }

  private @Nullable ApiException admit(Table table, long halves, boolean forwarded) {
    return forwarded
        ? admission.write(table, halves)
        : admission.writeWasThrottled(table, ApiException.busyPartition());
  }

  /// See [RequestRouter#writeEach]. Throttled writes are skipped and the others are executed.
  List<WriteOutcome.Part> writeEach(List<ItemWrite> writes) {
    Attempt.onSend();
    List<WriteOutcome.@Nullable Part> parts =
        new ArrayList<>(Collections.nCopies(writes.size(), null));
    List<Integer> positions = new ArrayList<>();
    // One decision per table: forwarding a few items costs almost as much as forwarding all.
    Map<Long, Boolean> forwarded = new HashMap<>();
    for (int position = 0; position < writes.size(); position++) {
      ItemWrite write = writes.get(position);
      interference.beforeWrite(write);
      @Nullable Table table = catalogue.find(write.table().name());
      ApiException rejection =
          table == null
              ? null
              : admit(
                  table,
                  estimatedHalves(write),
                  forwarded.computeIfAbsent(table.id(), _ -> admission.forwards(table)));
      if (table != null && rejection != null) {
        admission.hot().recordRequest(table.id(), write.partition(), true);
      }
      if (rejection == null) {
        positions.add(position);
      } else {
        parts.set(position, new WriteOutcome.Part.NotDone(new WriteOutcome.Rejected(rejection)));
      }
    }
    List<WriteOutcome.Part> done =
        positions.isEmpty()
            ? List.of()
            : router.writeEach(positions.stream().map(writes::get).toList());
    for (int i = 0; i < done.size(); i++) {
      int position = positions.get(i);
      parts.set(position, settlePart(writes.get(position), done.get(i)));
    }
    List<WriteOutcome.Part> all = new ArrayList<>();
    parts.forEach(part -> all.add(Objects.requireNonNull(part)));
    if (all.stream().anyMatch(AdmittedRouter::isThrottled)) {
      countThrottled.run();
    }
    return all;
  }

  private static boolean isThrottled(WriteOutcome.Part part) {
    return part instanceof WriteOutcome.Part.NotDone(var outcome) && isThrottled(outcome);
  }

  private static boolean isThrottled(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Rejected(var error) && error.isThrottle();
  }

  private WriteOutcome.Part settlePart(ItemWrite write, WriteOutcome.Part part) {
    @Nullable Table table = catalogue.find(write.table().name());
    if (table == null) {
      return part;
    }
    return switch (part) {
      case WriteOutcome.Part.Done(var effect) -> {
        interference.afterWrite(write);
        settle(table, estimatedHalves(write), effect);
        admission.hot().recordRequest(table.id(), write.partition(), false);
        yield part;
      }
      case WriteOutcome.Part.NotDone(var outcome) -> {
        settle(table, estimatedHalves(write), outcome);
        yield new WriteOutcome.Part.NotDone(toClientOutcome(table, write, outcome));
      }
    };
  }

  /// Estimates the capacity that a write will consume, from the request alone.
  private static long estimatedHalves(ItemWrite write) {
    return Capacity.writeHalves(
        0, write.change() instanceof ItemWrite.Change.Put(var item) ? item.size() : 0);
  }

  private void settle(Table table, long taken, WriteOutcome outcome) {
    switch (outcome) {
      case WriteOutcome.Applied applied -> settle(table, taken, WriteOutcome.Effect.of(applied));
      // A failed condition consumes capacity for the size of the stored item or the new item.
      case WriteOutcome.ConditionFailed(var item) ->
          admission.settleWrite(
              table,
              taken,
              Math.max(taken, Capacity.writeHalves(BinaryItem.sizeOf(item), 0)),
              Map.of());
      // A write with an unknown outcome may have consumed capacity.
      case WriteOutcome.Unknown _ -> admission.settleWrite(table, taken, taken, Map.of());
      default -> admission.settleWrite(table, taken, 0, Map.of());
    }
  }

  private void settle(Table table, long taken, WriteOutcome.Effect effect) {
    admission.settleWrite(table, taken, effect.itemHalves(), effect.entryHalves());
  }

  private WriteOutcome toClientOutcome(Table table, ItemWrite write, WriteOutcome outcome) {
    admission.hot().recordRequest(table.id(), write.partition(), isThrottled(outcome));
    if (outcome instanceof WriteOutcome.Rejected(var error) && error.isThrottle()) {
      return new WriteOutcome.Rejected(admission.writeWasThrottled(table, error));
    }
    return outcome;
  }

  /// See [RequestRouter#read].
  public void read(
      TableSchema schema,
      AttributeValue partition,
      @Nullable AttributeValue sort,
      boolean consistent,
      Consumer<ReadOutcome> done) {
    Attempt.onSend();
    @Nullable Table table = catalogue.find(schema.name());
    if (table == null) {
      router.read(schema, partition, sort, consistent, done);
      return;
    }
    interference.beforeRead(schema, partition, sort);
    long taken = Capacity.readHalves(0, consistent);
    ApiException rejection = admission.read(table, table.id(), taken);
    if (rejection != null) {
      admission.hot().recordRequest(table.id(), partition, true);
      countThrottled.run();
      done.accept(new ReadRejected(rejection));
      return;
    }
    Consumer<ReadOutcome> settled = outcome -> settle(table, partition, consistent, outcome, done);
    @Nullable PastState past = consistent ? null : interference.pastState(table, false);
    if (past == null) {
      router.read(schema, partition, sort, consistent, settled);
    } else {
      settled.accept(new ReadOutcome.Item(past.item(StoredKeys.item(table.id(), partition, sort))));
    }
  }

  private void settle(
      Table table,
      AttributeValue partition,
      boolean consistent,
      ReadOutcome outcome,
      Consumer<ReadOutcome> done) {
    long taken = Capacity.readHalves(0, consistent);
    if (outcome instanceof ReadRejected(var error) && error.isBusyPartition()) {
      admission.hot().recordRequest(table.id(), partition, true);
      admission.settleRead(table, table.id(), taken, 0);
      countThrottled.run();
      done.accept(new ReadRejected(admission.readWasThrottled(table, table.id())));
    } else {
      long consumed =
          outcome instanceof ReadOutcome.Item(var item)
              ? Capacity.readHalves(BilledSize.in(table).of(item), consistent)
              : 0;
      admission.hot().recordRequest(table.id(), partition, false);
      admission.settleRead(table, table.id(), taken, consumed);
      interference.onRead(outcome instanceof ReadOutcome.Item(var item) && item != null ? 1 : 0);
      done.accept(outcome);
    }
  }

  /// Takes tokens for reading one page of a range.
  ///
  /// @param schema the table's schema
  /// @param partition the table partition key shared by the whole range, or null if there is none
  /// @throws ApiException if the read is throttled
  public AdmittedPage admit(
      TableSchema schema,
      SearchRange range,
      @Nullable AttributeValue partition,
      boolean consistent) {
    Attempt.onSend();
    @Nullable Table table = catalogue.find(schema.name());
    interference.beforeRead(schema, partition, null);
    @Nullable PastState past =
        table == null || consistent
            ? null
            : interference.pastState(table, range instanceof GlobalRange);
    AdmittedPage page =
        new AdmittedPage(
            router,
            admission,
            table,
            range,
            partition,
            consistent,
            past,
            interference,
            range.indexName() == null ? TieOrder.STORED : ties);
    if (table != null) {
      long number = range.partitioning().table();
      ApiException rejection = admission.read(table, number, Capacity.readHalves(0, consistent));
      if (rejection != null) {
        page.recordRequest(true);
        countThrottled.run();
        throw rejection;
      }
    }
    return page;
  }
}
