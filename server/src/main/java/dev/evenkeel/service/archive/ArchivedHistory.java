package dev.evenkeel.service.archive;

import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Prefetch;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads the archived log and snapshots of one group. All methods block.
///
/// Log batches may overlap, for example when two nodes archived the group at the same time. This is
/// safe because chosen entries never change, and readers skip the entries they already have.
record ArchivedHistory(Tasks tasks, RegionArchive archive, JournalTail tail, long group) {
  /// Receives the batches of a log in order.
  interface Reader {
    /// Processes a batch and returns whether to continue reading.
    boolean accept(LogBatch batch) throws IOException;
  }

  /// Receives the entries of a log in order. Batches may overlap.
  interface EntryReader {
    /// Processes consecutive entries and returns whether to continue reading.
    boolean accept(List<Entry> entries) throws IOException;
  }

  /// Receives the index ranges of a list of records, and returns whether to continue.
  private interface SliceReader {
    boolean accept(int from, int to) throws IOException;
  }

  /// A batch that waits for its turn. It stays compressed, because the garbage collector would have
  /// to copy its records.
  private interface Fetched {
    EncodedBatch parse(Progress progress) throws IOException;
  }

  /// Batches ordered by last slot.
  ///
  /// @param next the name after which the listing continues, or null if it is complete
  record Page(List<LogBatch> batches, @Nullable String next) {}

  String directory() {
    return archive.layout().log(group);
  }

  /// Returns the first page of batches that contain entries after the given slot.
  Page batches(long slot) throws IOException {
    return page(slot, directory() + ArchiveLayout.number(slot + 1));
  }

  private Page page(long slot, String after) throws IOException {
    List<String> names = archive.objects().list(directory(), after);
    List<LogBatch> batches = new ArrayList<>();
    for (String name : names) {
      Optional.ofNullable(LogBatch.of(ArchiveLayout.numbers(directory(), name)))
          .ifPresent(batches::add);
    }
    @Nullable String next = names.size() < ObjectStore.LISTED_MAX ? null : names.getLast();
    for (LogBatch batch : tail.batches(group, slot)) {
      if (next == null || batch.name(directory()).compareTo(next) <= 0) {
        batches.add(batch);
      }
    }
    batches.sort(Comparator.comparingLong(LogBatch::last));
    return new Page(batches, next);
  }

  /// Lists the log after the given slot, stopping at the first missing entry.
  ///
  /// @return whether the reader stopped early
  boolean list(long slot, Reader reader) throws IOException {
    long reached = slot;
    for (Page page = batches(slot); ; page = page(reached, page.next)) {
      for (LogBatch batch : page.batches) {
        if (batch.first() <= reached + 1 && batch.last() > reached) {
          if (!reader.accept(batch)) {
            return true;
          }
          reached = batch.last();
        }
      }
      if (page.next == null) {
        return false;
      }
    }
  }

  /// Lists the log after the given slot, up to and including the first batch that matches `isLast`.
  List<LogBatch> plan(long slot, Predicate<LogBatch> isLast) throws IOException {
    List<LogBatch> batches = new ArrayList<>();
    list(slot, batch -> batches.add(batch) && !isLast.test(batch));
    return batches;
  }

  EncodedBatch read(LogBatch batch) throws IOException {
    return fetch(batch).parse(Progress.IGNORED);
  }

  /// Returns no entries for a damaged batch, which the audit reports.
  List<Entry> entriesIfIntact(LogBatch batch) throws IOException {
    try {
      return read(batch).entries();
    } catch (DamagedObjectException _) {
      return List.of();
    }
  }

  private Fetched fetch(LogBatch batch) throws IOException {
    @Nullable EncodedBatch recent = tail.read(group, batch);
    if (recent != null) {
      return _ -> recent;
    }
    String name = batch.name(directory());
    byte[] content = Records.fetch(archive.objects(), name);
    return progress ->
        EncodedBatch.checked(name, Records.parse(name, content, progress::onDecompressed), batch);
  }

  /// Reads planned batches, and checks that each continues the chain.
  ///
  /// @return whether the reader stopped early
  boolean read(List<LogBatch> plan, ChainCheck chain, Progress progress, EntryReader reader)
      throws IOException {
    try (Prefetch<LogBatch, Fetched> batches =
        new Prefetch<>(tasks, plan, LogBatch::bytes, this::fetch)) {
      for (int i = 0; i < plan.size(); i++) {
        EncodedBatch batch = batches.next().parse(progress);
        chain.advance(batch);
        if (!inSlices(
            batch.records(), progress, (from, to) -> reader.accept(batch.entries(from, to)))) {
          return true;
        }
      }
      return false;
    }
  }

  /// Processes records a few at a time, so that the task can pause in between.
  ///
  /// @return false if the reader stopped early
  private static boolean inSlices(List<byte[]> records, Progress progress, SliceReader reader)
      throws IOException {
    int from = 0;
    long bytes = 0;
    for (int to = 1; to <= records.size(); to++) {
      bytes += records.get(to - 1).length;
      if (to == records.size() || bytes >= Work.REPLAY.slice()) {
        progress.onRead(bytes);
        if (!reader.accept(from, to)) {
          return false;
        }
        from = to;
        bytes = 0;
      }
    }
    return true;
  }

  /// Checks that all objects of a snapshot exist, and that the selected ones are intact.
  void check(PartitionSnapshot snapshot, Predicate<String> isSelected) throws IOException {
    archive.group(group).check(snapshot, isSelected);
  }

  /// Loads a snapshot into an empty store.
  ///
  /// @return the partition's state at the snapshot's slot
  ReplicaState load(PartitionSnapshot snapshot, SpillingStore store, Progress progress)
      throws IOException {
    PartitionSnapshot.Manifest manifest =
        snapshot.manifest(archive.objects(), archive.layout(), group);
    String directory = snapshot.pairs(archive.layout(), group);
    List<String> names =
        IntStream.range(0, manifest.objects())
            .mapToObj(i -> ChunkedObject.name(directory, i))
            .toList();
    // Every object but the last is full.
    store.withRoomFor(Math.max(0, names.size() - 1L) * ChunkedObject.OBJECT_BYTES);
    try (SnapshotLoader loader = new SnapshotLoader(store, progress);
        Prefetch<String, byte[]> contents =
            new Prefetch<>(
                tasks,
                names,
                _ -> ChunkedObject.OBJECT_BYTES,
                name -> Records.fetch(archive.objects(), name))) {
      for (String name : names) {
        loader.load(name, contents.next());
      }
      loader.commit();
    }
    return ReplicaState.decode(group, manifest.state());
  }
}
