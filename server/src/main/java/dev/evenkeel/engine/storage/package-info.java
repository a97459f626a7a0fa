/// The ordered item store: a map from byte strings to byte strings, sorted in unsigned byte order.
/// Each node has one store, which holds the items of all its partitions. Keys and values are opaque
/// here; the item codec defines them.
///
/// [ItemStore] has two implementations, which share one contract test:
///
/// - [RocksItemStore] uses RocksDB, for data that outlives the process. [RocksTuning] explains its
///   configuration. The native library is loaded from `java.library.path` if the installation has
///   unpacked it there under the name it has in RocksDB's jar. Otherwise it is extracted from the
///   jar into a 17 MB temporary file at every start.
/// - [MemoryItemStore] is used for `--in-memory` and for simulation, where a crash loses unflushed
///   writes.
///
/// **Durability.** The node's write-ahead log is the source of truth, and the store holds the
/// result of applying it. A write is atomic, visible when it returns, and durable after the next
/// flush. A crash leaves an exact prefix of the writes that includes everything up to the last
/// flush. The prefix may be longer, because RocksDB flushes full memtables automatically. A replica
/// therefore writes the applied slot in the same batch as that slot's changes, reads it back after
/// a restart, and replays the log from there. The log may be truncated up to the last slot applied
/// before a completed flush. Only a [BulkWriter] may become durable out of order, so its caller
/// must record in a later write that the data is valid.
///
/// **Reads.** [ItemStore#lookup] either returns a result from memory or reports that a disk read is
/// needed. An event loop can thus serve cached data itself and hand the rest to a thread pool; both
/// paths see the latest write. [ItemStore#scan] iterates over a snapshot taken at the time of the
/// call. [ItemStore#scanMemory] does the same but stops when it would need the disk.
///
/// **Deleted data.** On disk, a deletion leaves a tombstone until it is compacted. Cursors seek
/// past known runs of tombstones ([EmptyRanges]), and [Cursor#startSlice] limits the work on the
/// others. [CompactionPace] spreads compactions over time.
///
/// **Memory.** All stores in a process share one memory budget ([StoreMemory]) for cached blocks
/// and memtables.
///
/// **Threading.** A store is thread-safe; a [Batch] or [Cursor] is not. Concurrent batches are
/// applied in an unspecified order. A write never waits for the disk: a store with a flush or
/// compaction backlog rejects it temporarily ([StalledStoreException]). Callers that have their own
/// thread may wait instead ([ItemStore#writeBlocking], [ItemStore#flush]).
///
/// **Failures.** Disk errors are reported as an [java.io.IOException] that names the directory. For
/// a corrupt block, it also gives the file, the offset and the remedy. When the disk is full,
/// writes and flushes fail but reads continue. No written data is lost, and writes resume within
/// seconds after space is freed. If a flush fails for any other reason, the store stops
/// ([StoppedStoreException]): reads continue, but writes are rejected until it is reopened.
///
/// [StoreFiles] verifies the files of an open store, and [StoreSalvage] removes damaged blocks from
/// a closed one.
///
/// A store that is still in use is closed in two steps. After [ItemStore#retire], new calls fail or
/// report a cache miss. Once all earlier calls and cursors have finished, the store can be closed.
///
/// The log, the key layout and the assignment of key ranges to nodes are defined elsewhere.
@NullMarked
package dev.evenkeel.engine.storage;

import org.jspecify.annotations.NullMarked;
