package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Prefetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The batches in a timeline's journals, sorted by group in a scratch store. Thread-safe, but
/// [#load] must not be called concurrently. All methods block.
final class JournalTail implements AutoCloseable {
  private static final byte[] END = {(byte) 0xff};

  private final Tasks tasks;
  private final RegionArchive archive;
  private final ScratchStore.Opener stores;
  private final Set<JournalObject> loaded = ConcurrentHashMap.newKeySet();

  /// Null while there are no batches.
  private volatile @Nullable ScratchStore scratch;

  interface Visitor {
    void visit(JournalObject.Part part) throws IOException;
  }

  JournalTail(Tasks tasks, RegionArchive archive, ScratchStore.Opener stores) {
    this.tasks = tasks;
    this.archive = archive;
    this.stores = stores;
  }

  /// Adds the batches of the objects that have not been loaded yet.
  ///
  /// @return whether all of them were intact
  boolean load(List<JournalObject> objects) throws IOException {
    List<JournalObject> missing = objects.stream().filter(this::lacks).toList();
    boolean isIntact = true;
    try (Prefetch<JournalObject, Optional<JournalObject.Content>> contents =
        new Prefetch<>(
            tasks,
            missing,
            JournalObject::bytes,
            each -> Optional.ofNullable(each.read(archive)))) {
      for (JournalObject object : missing) {
        Optional<JournalObject.Content> content = contents.next();
        if (content.isPresent()) {
          put(content.get().pairs());
          loaded.add(object);
        }
        isIntact &= content.isPresent();
      }
    }
    return isIntact;
  }

  /// Whether the object has batches that are not loaded.
  boolean lacks(JournalObject object) {
    return object.bytes() > 0 && !loaded.contains(object);
  }

  private void put(List<byte[]> pairs) throws IOException {
    @Nullable ScratchStore open = scratch;
    if (open == null) {
      open = stores.open();
      scratch = open;
    }
    ScratchStore.put(open.store(), pairs);
  }

  /// Returns a group's batches that contain entries after the given slot, ordered by last slot.
  List<LogBatch> batches(long group, long slot) throws IOException {
    List<LogBatch> batches = new ArrayList<>();
    @Nullable ScratchStore open = scratch;
    if (open != null) {
      try (Cursor cursor = open.store().scanOnce(key(group, slot + 1), key(group + 1, 0))) {
        while (cursor.next()) {
          batches.add(JournalObject.Part.header(cursor.key()));
        }
      }
    }
    return batches;
  }

  private static byte[] key(long group, long last) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(group).putLong(last).array();
  }

  /// Returns null if the batch is not from a journal.
  @Nullable EncodedBatch read(long group, LogBatch batch) throws IOException {
    @Nullable ScratchStore open = scratch;
    byte[] key = JournalObject.Part.key(group, batch);
    byte @Nullable [] value = open == null ? null : open.store().get(key);
    return value == null ? null : JournalObject.Part.of(key, value).batch();
  }

  /// Visits all batches, ordered by group and last slot.
  void forEach(Visitor visitor) throws IOException {
    @Nullable ScratchStore open = scratch;
    if (open != null) {
      try (Cursor cursor = open.store().scanOnce(key(0, 0), END)) {
        while (cursor.next()) {
          visitor.visit(JournalObject.Part.of(cursor.key(), cursor.value()));
        }
      }
    }
  }

  @Override
  public void close() {
    @Nullable ScratchStore open = scratch;
    if (open != null) {
      open.close();
    }
  }
}
