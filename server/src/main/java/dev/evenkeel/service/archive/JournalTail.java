package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.encryption.MissingKeyException;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Prefetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/// The batches in a timeline's journals, sorted by group in a scratch store. Thread-safe, but
/// [#load] must not be called concurrently. All methods block.
final class JournalTail implements AutoCloseable {
  private static final byte[] END = {(byte) 0xff};

  private final Tasks tasks;
  private final RegionArchive archive;
  private final ScratchStore.Opener stores;
  private final Set<JournalObject> loaded = ConcurrentHashMap.newKeySet();

  /// The keys that older objects need, but that this process does not have.
  private final Set<String> missingKeys = new ConcurrentSkipListSet<>();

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
    return load(objects, each -> Optional.ofNullable(each.read(archive)));
  }

  /// Like [#load], for an archive that may be a copy without deletions. Such a copy still has the
  /// compacted objects of a retired key, which are skipped. If one was needed after all, the
  /// watermarks in the latest objects show the hole.
  void loadFromCopy(List<JournalObject> objects) throws IOException {
    Set<JournalObject> older = new HashSet<>();
    JournalObject.byNode(objects)
        .forEach(each -> older.addAll(JournalCompactor.withoutLatest(each)));
    load(
        objects,
        each -> {
          try {
            return Optional.ofNullable(each.read(archive));
          } catch (MissingKeyException e) {
            if (!older.contains(each)) {
              throw e;
            }
            missingKeys.add(e.keyId());
            return Optional.of(new JournalObject.Content(new byte[0], List.of()));
          }
        });
  }

  private boolean load(
      List<JournalObject> objects,
      Prefetch.Fetcher<JournalObject, Optional<JournalObject.Content>> reader)
      throws IOException {
    List<JournalObject> missing = objects.stream().filter(this::lacks).toList();
    boolean isIntact = true;
    try (Prefetch<JournalObject, Optional<JournalObject.Content>> contents =
        new Prefetch<>(tasks, missing, JournalObject::bytes, reader)) {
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

  /// Returns a note for each key whose objects were skipped.
  List<String> missingKeys() {
    return missingKeys.stream()
        .map(id -> "older journal objects need key " + id + ", which is not in the key file")
        .toList();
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
