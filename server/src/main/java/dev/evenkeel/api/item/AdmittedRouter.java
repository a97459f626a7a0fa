package dev.evenkeel.api.item;

import dev.evenkeel.api.capacity.TableAdmission;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.router.RequestRouter;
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
  private final Runnable countThrottled;

  AdmittedRouter(RequestRouter router, Catalogue catalogue, TableAdmission admission) {
    this(router, catalogue, admission, admission::throttledRequest);
  }

  private AdmittedRouter(
      RequestRouter router,
      Catalogue catalogue,
      TableAdmission admission,
      Runnable countThrottled) {
    this.router = router;
    this.catalogue = catalogue;
    this.admission = admission;
    this.countThrottled = countThrottled;
  }

  /// Returns a router for one batch request. The batch counts as one throttled request, however
  /// many of its items are throttled.
  public AdmittedRouter forBatch() {
    AtomicBoolean counted = new AtomicBoolean();
    return new AdmittedRouter(
        router,
        catalogue,
        admission,
        () -> {
          if (!counted.getAndSet(true)) {
            countThrottled.run();
          }
        });
  }

  /// See [RequestRouter#write].
  public void write(ItemWrite write, Consumer<WriteOutcome> done) {
    @Nullable Table table = catalogue.find(write.table().name());
    if (table == null) {
      router.write(write, done);
      return;
    }
    long taken = halves(write);
    ApiException refusal = admit(table, taken, admission.forwards(table));
    if (refusal != null) {
      admission.hot().met(table.id(), write.partition(), true);
      countThrottled.run();
      done.accept(new WriteOutcome.Rejected(refusal));
      return;
    }
    router.write(
        write,
        outcome -> {
          if (isThrottled(outcome)) {
            countThrottled.run();
          }
          settle(table, taken, outcome);
          done.accept(told(table, write, outcome));
        });
  }

  private @Nullable ApiException admit(Table table, long halves, boolean forwarded) {
    return forwarded
        ? admission.write(table, halves)
        : admission.writeWasThrottled(table, ApiException.busyPartition());
  }

  /// See [RequestRouter#writeEach]. Throttled writes are skipped and the others are executed.
  List<WriteOutcome.Part> writeEach(List<ItemWrite> writes) {
    List<WriteOutcome.@Nullable Part> parts =
        new ArrayList<>(Collections.nCopies(writes.size(), null));
    List<Integer> places = new ArrayList<>();
    // One decision per table: forwarding a few items costs almost as much as forwarding all.
    Map<Long, Boolean> forwarded = new HashMap<>();
    for (int place = 0; place < writes.size(); place++) {
      ItemWrite write = writes.get(place);
      @Nullable Table table = catalogue.find(write.table().name());
      ApiException refusal =
          table == null
              ? null
              : admit(
                  table,
                  halves(write),
                  forwarded.computeIfAbsent(table.id(), _ -> admission.forwards(table)));
      if (table != null && refusal != null) {
        admission.hot().met(table.id(), write.partition(), true);
      }
      if (refusal == null) {
        places.add(place);
      } else {
        parts.set(place, new WriteOutcome.Part.NotDone(new WriteOutcome.Rejected(refusal)));
      }
    }
    List<WriteOutcome.Part> done =
        places.isEmpty() ? List.of() : router.writeEach(places.stream().map(writes::get).toList());
    for (int i = 0; i < done.size(); i++) {
      int place = places.get(i);
      parts.set(place, settled(writes.get(place), done.get(i)));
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
    return outcome instanceof WriteOutcome.Rejected(var error) && WriteFailures.isThrottle(error);
  }

  private WriteOutcome.Part settled(ItemWrite write, WriteOutcome.Part part) {
    @Nullable Table table = catalogue.find(write.table().name());
    if (table == null) {
      return part;
    }
    return switch (part) {
      case WriteOutcome.Part.Done(var effect) -> {
        settle(table, halves(write), effect);
        admission.hot().met(table.id(), write.partition(), false);
        yield part;
      }
      case WriteOutcome.Part.NotDone(var outcome) -> {
        settle(table, halves(write), outcome);
        yield new WriteOutcome.Part.NotDone(told(table, write, outcome));
      }
    };
  }

  /// Estimates the capacity that a write will consume, from the request alone.
  private static long halves(ItemWrite write) {
    return Capacity.writeHalves(
        0, write.change() instanceof ItemWrite.Change.Put(var item) ? item.size() : 0);
  }

  private void settle(Table table, long taken, WriteOutcome outcome) {
    switch (outcome) {
      case WriteOutcome.Applied applied -> settle(table, taken, WriteOutcome.Effect.of(applied));
      // A failed condition still consumes capacity, and a write with an unknown outcome may have.
      case WriteOutcome.ConditionFailed _, WriteOutcome.Unknown _ ->
          admission.wrote(table, taken, taken, Map.of());
      default -> admission.wrote(table, taken, 0, Map.of());
    }
  }

  private void settle(Table table, long taken, WriteOutcome.Effect effect) {
    admission.wrote(
        table,
        taken,
        Capacity.writeHalves(effect.bytesBefore(), effect.bytesAfter()),
        effect.indexHalves());
  }

  private WriteOutcome told(Table table, ItemWrite write, WriteOutcome outcome) {
    admission.hot().met(table.id(), write.partition(), isThrottled(outcome));
    if (outcome instanceof WriteOutcome.Rejected(var error) && WriteFailures.isThrottle(error)) {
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
    @Nullable Table table = catalogue.find(schema.name());
    if (table == null) {
      router.read(schema, partition, sort, consistent, done);
      return;
    }
    long taken = Capacity.readHalves(0, consistent);
    ApiException refusal = admission.read(table, table.id(), taken);
    if (refusal != null) {
      admission.hot().met(table.id(), partition, true);
      countThrottled.run();
      done.accept(new Refused(refusal));
      return;
    }
    router.read(
        schema,
        partition,
        sort,
        consistent,
        outcome -> settle(table, partition, consistent, outcome, done));
  }

  private void settle(
      Table table,
      AttributeValue partition,
      boolean consistent,
      ReadOutcome outcome,
      Consumer<ReadOutcome> done) {
    long taken = Capacity.readHalves(0, consistent);
    if (outcome instanceof Refused(var error) && error.isBusyPartition()) {
      admission.hot().met(table.id(), partition, true);
      admission.hasRead(table, table.id(), taken, 0);
      countThrottled.run();
      done.accept(new Refused(admission.readWasThrottled(table, table.id())));
    } else {
      long consumed =
          outcome instanceof ReadOutcome.Item(var item)
              ? Capacity.readHalves(BinaryItem.sizeOf(item), consistent)
              : 0;
      admission.hot().met(table.id(), partition, false);
      admission.hasRead(table, table.id(), taken, consumed);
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
    @Nullable Table table = catalogue.find(schema.name());
    AdmittedPage page = new AdmittedPage(router, admission, table, range, partition, consistent);
    if (table != null) {
      long number = range.partitioning().table();
      ApiException refusal = admission.read(table, number, Capacity.readHalves(0, consistent));
      if (refusal != null) {
        page.met(true);
        countThrottled.run();
        throw refusal;
      }
    }
    return page;
  }
}
