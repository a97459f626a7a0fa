package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.cluster.message.VersionsOutcome;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.IndexKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Serves the requests of other regions for items, in any process. Methods block.
///
/// @param charge counts the capacity that a replicated write has consumed
record ItemReceiver(RegionContext region, BiConsumer<Table, WriteOutcome.Effect> charge) {
  /// A locked item is usually free again after a few milliseconds.
  private static final Backoff BACKOFF = Backoff.ofMillis(5, 100);

  private static final int RETRIES_MAX = 4;

  /// Later versions could overflow when a write replaces them.
  private static final long VERSION_MICROS_MAX = Long.MAX_VALUE / 2;

  PeerMessage.Replicated replicate(Table table, PeerMessage.Replicate request)
      throws InterruptedException {
    // A batch may write each item only once.
    Map<List<AttributeValue>, ItemWrite> latest = new LinkedHashMap<>();
    List<List<AttributeValue>> keys = new ArrayList<>();
    for (VersionedItem item : request.items()) {
      ItemWrite write =
          write(
              table,
              item.attributes(),
              new ItemWrite.Change.Replicate(request.link().id(), request.link().sender(), item));
      validate(table, item);
      keys.add(write.keyValues());
      latest.merge(
          keys.getLast(),
          write,
          (one, other) -> version(other).isAbove(version(one)) ? other : one);
    }
    Map<List<AttributeValue>, WriteOutcome> failed = writeAll(table, List.copyOf(latest.values()));
    return new PeerMessage.Replicated(
        failed.isEmpty()
            ? List.of()
            : IntStream.range(0, keys.size())
                .filter(i -> failed.containsKey(keys.get(i)))
                .boxed()
                .toList(),
        failed.values().stream().findFirst().map(ItemReceiver::reason).orElse(""));
  }

  /// Gives each item, or its absence, a new version.
  void rewrite(Table table, List<BinaryItem> keys) throws InterruptedException {
    Map<List<AttributeValue>, ItemWrite> writes = new LinkedHashMap<>();
    for (BinaryItem key : keys) {
      ItemWrite write = write(table, key, new ItemWrite.Change.Rewrite());
      writes.put(write.keyValues(), write);
    }
    Map<List<AttributeValue>, WriteOutcome> failed = writeAll(table, List.copyOf(writes.values()));
    if (!failed.isEmpty()) {
      throw ApiException.internal(
          "cannot rewrite an item: " + reason(failed.values().iterator().next()));
    }
  }

  /// Returns the outcomes of the writes that have failed, by key.
  private Map<List<AttributeValue>, WriteOutcome> writeAll(Table table, List<ItemWrite> writes)
      throws InterruptedException {
    Map<List<AttributeValue>, WriteOutcome> failed = new LinkedHashMap<>();
    List<ItemWrite> pending = writes;
    for (int retries = 0; !pending.isEmpty(); retries++) {
      if (retries > 0) {
        region.environment().tasks().pause(BACKOFF.delay(retries - 1));
      }
      boolean mayRetry = retries < RETRIES_MAX;
      List<ItemWrite> again = new ArrayList<>();
      writeOnce(
          table,
          pending,
          (write, outcome) -> {
            if (mayRetry && isBrief(outcome)) {
              again.add(write);
            } else {
              failed.put(write.keyValues(), outcome);
            }
          });
      pending = again;
    }
    return failed;
  }

  /// Sends fewer writes at a time while they replace items that are too large for one log entry.
  private void writeOnce(
      Table table, List<ItemWrite> writes, BiConsumer<ItemWrite, WriteOutcome> onFailure) {
    Deque<ItemWrite> pending = new ArrayDeque<>(writes);
    int count = writes.size();
    while (!pending.isEmpty()) {
      List<ItemWrite> sent =
          Stream.generate(pending::removeFirst).limit(Math.min(count, pending.size())).toList();
      int unsent = pending.size();
      List<WriteOutcome.Part> parts = region.router().writeEach(sent);
      for (int i = 0; i < parts.size(); i++) {
        switch (parts.get(i)) {
          case WriteOutcome.Part.Done(var effect) -> {
            if (table.servesClients()) {
              charge.accept(table, effect);
            }
          }
          case WriteOutcome.Part.NotDone(WriteOutcome.TooLarge _) -> pending.add(sent.get(i));
          case WriteOutcome.Part.NotDone(var outcome) -> onFailure.accept(sent.get(i), outcome);
        }
      }
      count = 2 * (sent.size() - (pending.size() - unsent));
    }
  }

  private static boolean isBrief(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Conflict
        || (outcome instanceof WriteOutcome.Rejected(var error) && error.isBusyPartition());
  }

  private static String reason(WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Conflict _ -> "an item is locked by a transaction";
      case WriteOutcome.Rejected(var error) ->
          Objects.requireNonNullElse(error.getMessage(), "a partition is busy");
      case WriteOutcome.Unavailable(var reason) -> reason;
      case WriteOutcome.Unknown(var reason) -> reason;
      default -> "a partition has no leader";
    };
  }

  private static ItemVersion version(ItemWrite write) {
    return ((ItemWrite.Change.Replicate) write.change()).item().version();
  }

  private static ItemWrite write(Table table, BinaryItem key, ItemWrite.Change change) {
    for (KeySchema.KeyAttribute attribute : table.schema().keys().attributes()) {
      @Nullable AttributeValue value = key.get(attribute.name());
      if (value == null
          || value.type() != attribute.type()
          || KeySchema.KeyAttribute.bytes(value) > Limits.PARTITION_KEY_BYTES_MAX) {
        throw ApiException.validation("an item has no valid key attribute " + attribute.name());
      }
    }
    return ItemWrite.of(table.schema(), key, change);
  }

  /// Rejects what no replica could have accepted.
  private static void validate(Table table, VersionedItem item) {
    if (item.version().micros() < 0 || item.version().micros() > VERSION_MICROS_MAX) {
      throw ApiException.validation("an item has the invalid version " + item.version());
    }
    IndexKeys.check(table.schema(), List.of(), item.attributes(), IndexKeys.Origin.PUT);
  }

  /// Reads the requested range from as many partitions as it takes, and compares its digest.
  PeerMessage compare(Table table, PeerMessage.Compare request) {
    Partition range = new Partition(0, table.id(), request.from(), request.to());
    Deque<Partition> partitions =
        new ArrayDeque<>(
            table.schema().partitioning().all().stream().filter(range::overlaps).toList());
    List<VersionPage.Entry> entries = new ArrayList<>();
    long floor = Long.MAX_VALUE;
    // The start of the first partition that has another floor.
    @Nullable Bytes step = null;
    Bytes next = new Bytes(new byte[0]);
    while (next.length() == 0 && !partitions.isEmpty()) {
      Partition partition = partitions.removeFirst();
      Request.ReadVersions read =
          new Request.ReadVersions(
              partition.group(),
              request.link().id(),
              request.from(),
              request.to(),
              isFull(entries) ? 0 : VersionPage.ENTRIES_MAX - entries.size());
      switch (region.router().versions(read)) {
        case VersionsOutcome.Read(var page) -> {
          entries.addAll(page.entries());
          floor = floor == Long.MAX_VALUE ? page.floor() : floor;
          step = step == null && page.floor() != floor ? partition.from() : step;
          next = page.next();
        }
        case NotLeader(_, var children) when !children.isEmpty() ->
            children.reversed().stream().filter(range::overlaps).forEach(partitions::addFirst);
        case NotLeader _ ->
            throw ApiException.internal("partition " + partition.group() + " has no leader");
        case ReadFailed(var reason) -> throw ApiException.internal(reason);
      }
    }
    boolean isEqual =
        next.length() == 0
            && PeerMessage.Compare.digest(entries, request.floor()).equals(request.digest());
    if (isEqual) {
      return new PeerMessage.Done();
    }
    if (step != null) {
      // The page's floor must account for every tombstone that has been deleted from it.
      Bytes end = step;
      entries.removeIf(entry -> entry.place().compareTo(end) >= 0);
      next = end;
    }
    return new PeerMessage.Different(new VersionPage(floor, entries, next));
  }

  private static boolean isFull(List<VersionPage.Entry> entries) {
    return entries.stream().mapToLong(entry -> entry.place().length()).sum()
        > 2 * Request.BATCH_BYTES;
  }
}
