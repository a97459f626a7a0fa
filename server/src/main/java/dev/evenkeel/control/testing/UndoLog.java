package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.engine.storage.Lookup;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The items that one run of a sweep has written, as they were before that run.
///
/// A reset replaces the whole database, which takes much longer than a typical run. If a run has
/// changed nothing but items, and nothing else can observe that, it is enough to write those items
/// back. In any case of doubt, the sweep resets. Thread-safe.
final class UndoLog {
  private static final long BYTES_MAX = 4 << 20;

  private final ControlledDatabase database;
  private final String name;
  private final long identities;

  /// The writes that restore the items.
  private final Map<KeyScope, ItemWrite> restores = new ConcurrentHashMap<>();

  private final AtomicLong bytes = new AtomicLong();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger responses = new AtomicInteger();
  private volatile boolean isIncomplete;

  /// @param name differs from that of every other run
  UndoLog(ControlledDatabase database, String name) {
    this.database = database;
    this.name = name;
    this.identities = database.identities().view().generation();
  }

  /// A transaction's token outlasts an undo, so each run has its own tokens.
  String token(String given) {
    return name + "/" + given;
  }

  void onRequest() {
    requests.incrementAndGet();
  }

  void onResponse() {
    responses.incrementAndGet();
  }

  boolean hasRequests() {
    return requests.get() > 0;
  }

  /// Reports a change of anything but items.
  void onOtherChange() {
    isIncomplete = true;
  }

  /// Must precede the write, so that the first call for an item has its original state.
  void beforeWrite(ItemWrite write, Lookup before) {
    KeyScope item = KeyScope.of(write);
    ItemWrite.Change restore =
        before instanceof Lookup.Found found
            ? new ItemWrite.Change.Put(BinaryItem.wrap(found.value()))
            : ItemWrite.Change.Delete.INSTANCE;
    ItemWrite undo = new ItemWrite(write.table(), write.partition(), write.sort(), null, restore);
    if (before instanceof Lookup.OnDisk
        || bytes.addAndGet(item.bytes() + undo.bytes()) > BYTES_MAX) {
      isIncomplete = true;
    } else {
      restores.putIfAbsent(item, undo);
    }
  }

  /// Restores the items, and returns false if the database needs a reset instead. Triggers,
  /// replicas and capacity limits would notice the restoring writes. Blocks.
  boolean undo() {
    if (isIncomplete
        || requests.get() != responses.get()
        || identities != database.identities().view().generation()
        || database.enforcesCapacity().getAsBoolean()
        || database.catalogue().find(InternalTable.TRIGGERS.tableName()) != null
        || database.tables().stream().anyMatch(table -> table.global() != null)) {
      return false;
    }
    return restores.values().stream().allMatch(database::write);
  }
}
