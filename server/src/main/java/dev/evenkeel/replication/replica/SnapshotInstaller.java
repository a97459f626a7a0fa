package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.replication.partition.PartitionStats;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Rebuilds a replica's state by fetching a snapshot from another storage replica in chunks and
/// then applying the log entries after it.
///
/// The chunks need not come from the same point in time. Entries contain after-images, so replaying
/// the log from the slot of the first chunk corrects any data that was read later. The replica
/// serves only after that replay. Progress is kept in the store, so installation can resume after a
/// crash and with any source.
final class SnapshotInstaller {
  private static final System.Logger LOGGER = System.getLogger(SnapshotInstaller.class.getName());
  private static final int REPLAY_BYTES = 512 << 10;
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  /// A snapshot that makes no progress for this long may have lost its only source.
  private static final Duration STUCK_AFTER = Duration.ofSeconds(5);

  private final StorageReplica replica;
  private final ReplicaContext node;

  /// Whether the installation task is running. Accessed only on the replica's serial executor.
  private boolean running;

  /// The state with the log's new base, until it has been written to the store; otherwise null.
  /// Accessed only on the serial executor.
  private @Nullable ReplicaState pendingState;

  /// Entries chosen in a split group while `pendingState` is unwritten. Such a group fetches no
  /// snapshot, so it would not reread them from the log. Accessed only on the serial executor.
  private final List<Entry> chosenMeanwhile = new ArrayList<>(0);

  /// Why the next copy is needed. Accessed only on the serial executor.
  private String reason = "the node has none of its items";

  private final LongAdder fetchedBytes = new LongAdder();

  /// When the installation started or last made progress, on the monotonic clock.
  private volatile long progressedAt;

  private volatile long startedMillis;

  /// The preload that populates the store instead of a snapshot, or null. Written only on the
  /// serial executor.
  private volatile @Nullable Preload preload;

  /// Snapshot progress, as stored in the replica's state.
  ///
  /// @param isComplete whether all chunks have been installed
  /// @param sourceSlotMax the highest applied slot that any source reported
  /// @param next the first key of the next chunk
  @SuppressWarnings("ArrayRecordComponent")
  record Cursor(boolean isComplete, long sourceSlotMax, byte[] next) {
    static final Cursor BEGINNING = new Cursor(false, 0, new byte[0]);

    static Cursor decode(byte[] encoded) {
      if (encoded.length == 0) {
        return BEGINNING;
      }
      ByteBuffer in = ByteBuffer.wrap(encoded);
      boolean isComplete = in.get() != 0;
      long sourceSlotMax = in.getLong();
      byte[] next = new byte[in.remaining()];
      in.get(next);
      return new Cursor(isComplete, sourceSlotMax, next);
    }

    byte[] encode() {
      return ByteBuffer.allocate(1 + Long.BYTES + next.length)
          .put((byte) (isComplete ? 1 : 0))
          .putLong(sourceSlotMax)
          .put(next)
          .array();
    }
  }

  SnapshotInstaller(StorageReplica replica, ReplicaContext node) {
    this.replica = replica;
    this.node = node;
  }

  /// Restarts the log after the slot, which invalidates the stored data. If the store rejects the
  /// write, it is retried later.
  ///
  /// @param cause why the data is invalid, for the log
  void begin(long slot, Configuration configuration, String cause) {
    if (replica.state().isServing() || replica.state().cursor().length > 0) {
      reason = cause;
    }
    boolean isWaiting = pendingState != null;
    preload = null;
    chosenMeanwhile.clear();
    pendingState = replica.state().rebased(slot, configuration, replica.participant().ballot());
    if (!isWaiting) {
      writePendingState();
    }
  }

  private void writePendingState() {
    ReplicaState next = pendingState;
    if (next == null || replica.hasFailed()) {
      return;
    }
    try {
      replica.applier().replace(next, null);
      pendingState = null;
      if (next.isSplit()) {
        chosenMeanwhile.forEach(replica.applier()::choose);
        chosenMeanwhile.clear();
        replica.step(now -> replica.participant().restored(now));
      } else {
        wake();
      }
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, "snapshot installation is delayed: " + e.getMessage());
      node.environment()
          .tasks()
          .after(RETRY_DELAY, () -> replica.serial().execute(this::writePendingState));
    }
  }

  /// Whether the stored state is stale, because the new base has not been written yet.
  boolean hasPendingState() {
    return pendingState != null;
  }

  /// Called when an entry is chosen before the new base has been written.
  void onChosen(Entry entry) {
    if (replica.state().isSplit()) {
      chosenMeanwhile.add(entry);
    }
  }

  /// Starts the installation task unless it is already running or must wait.
  void wake() {
    if (!running && mayCopy()) {
      running = true;
      startedMillis = node.environment().clock().wallMillis();
      progressedAt = now();
      node.environment().tasks().fork("restore-" + replica.group(), this::run);
    }
  }

  /// A copy is wasted on a node that never becomes a member, or whose predecessor returns. Every
  /// chosen entry wakes the installer, so it starts when the configuration changes. Thread-safe.
  boolean mayCopy() {
    @Nullable Member self = replica.configuration().member(node.self());
    return self != null && !self.waits();
  }

  boolean isInProgress() {
    return running || hasPendingState();
  }

  /// Returns the snapshot bytes received since this replica was opened.
  long fetchedBytes() {
    return fetchedBytes.sum();
  }

  /// Returns null unless the replica is being rebuilt, or was since it was opened. Thread-safe.
  @Nullable Rebuild progress() {
    ReplicaState state = replica.state();
    long total = state.items().bytes();
    if (state.phase() != ReplicaState.Phase.RESTORING) {
      return fetchedBytes() == 0 ? null : new Rebuild(false, total, total, startedMillis);
    }
    if (!mayCopy()) {
      return null;
    }

    Cursor cursor = Cursor.decode(state.cursor());
    StoredKeys.Range items = PartitionKeys.items(replica.partition());
    double share =
        cursor.isComplete || Arrays.compareUnsigned(cursor.next, items.to()) >= 0
            ? 1
            : Arrays.compareUnsigned(cursor.next, items.from()) <= 0
                ? 0
                : PartitionKeys.fraction(replica.partition(), cursor.next);
    return new Rebuild(true, (long) (share * total), total, startedMillis);
  }

  /// See [Preload#begin].
  @Nullable Preload beginPreload(Executor files) throws IOException {
    ReplicaState state = replica.state();
    boolean needsData = state.phase() == ReplicaState.Phase.RESTORING && !hasPendingState();
    if (!needsData || state.membership().base() != Preload.SLOT) {
      return null;
    }
    if (state.cursor().length > 0) {
      if (now() - progressedAt < STUCK_AFTER.toNanos()) {
        return null;
      }
      abandonSnapshot();
    }
    preload = new Preload(replica, node, files, preload);
    return preload;
  }

  private void abandonSnapshot() throws IOException {
    ReplicaState empty =
        replica.state().restoring(0, PartitionStats.NONE, ReplicaState.Order.NONE, new byte[0]);
    replica.applier().replace(empty, null);
  }

  private long now() {
    return node.environment().clock().monotonicNanos();
  }

  /// Returns the current preload, or null. Thread-safe.
  @Nullable Preload preload() {
    return preload;
  }

  private boolean isBeingPreloaded() {
    @Nullable Preload now = preload;
    return now != null && now.isUnblocked();
  }

  /// Completes the installation after a preload has stored all of the group's initial items.
  void preloaded(PartitionStats totals) throws IOException {
    byte[] ended = new Cursor(true, Preload.SLOT, new byte[0]).encode();
    replica
        .applier()
        .replace(
            replica.state().restoring(Preload.SLOT, totals, ReplicaState.Order.NONE, ended), null);
    preload = null;
    finish();
  }

  /// Adds deletions for all of the partition's data to the batch. Thread-safe.
  void clear(Batch batch) {
    for (StoredKeys.Range range : PartitionKeys.everything(replica.partition())) {
      batch.deleteRange(range.from(), range.to());
    }
  }

  private void run() {
    try {
      while (!onSerial(this::isFinished)) {
        boolean moved =
            Cursor.decode(replica.state().cursor()).isComplete
                ? replay()
                : !isBeingPreloaded() && node.jobs().copyChunk(this::fetchChunk);
        if (moved) {
          progressedAt = now();
        } else {
          node.environment().tasks().pause(RETRY_DELAY);
        }
      }
    } catch (InterruptedException | InterruptedIOException _) {
      Thread.currentThread().interrupt();
    }
  }

  private <T> T onSerial(SerialWork<T> work) {
    return SerialWork.await(replica.serial(), work);
  }

  private boolean isFinished() {
    ReplicaState state = replica.state();
    if (state.isServing()
        || replica.hasFailed()
        || state.phase() == ReplicaState.Phase.REMOVED
        || !mayCopy()) {
      running = false;
      return true;
    }
    return false;
  }

  /// @return the chunk's size, or a negative value if no usable chunk arrived
  private int fetchChunk(int bytesMax) {
    Cursor cursor = Cursor.decode(replica.state().cursor());
    for (long source : sources()) {
      ReplicaMessage.SnapshotChunk chunk =
          SnapshotChunks.fetch(
              node,
              source,
              new ReplicaMessage.Fetch(replica.group(), cursor.next, bytesMax),
              FETCH_TIMEOUT);
      if (chunk != null && chunk.problem().equals(SnapshotChunks.GROUP_SPLIT)) {
        node.host().onMissedSplit(replica);
        return -1;
      }
      if (chunk != null && chunk.problem().isEmpty()) {
        try {
          boolean installed = onSerial(() -> install(cursor, chunk));
          fetchedBytes.add(chunk.pairs().length);
          return installed ? chunk.pairs().length : -1;
        } catch (CompletionException e) {
          if (!replica.hasFailed()) {
            LOGGER.log(
                System.Logger.Level.WARNING, "snapshot installation is delayed: " + e.getMessage());
          }
          return -1;
        }
      }
    }
    return -1;
  }

  /// Returns the nodes to fetch from: the leader, the storage replicas, then the log replicas. A
  /// log replica that was about to be promoted may hold the items, and may be the only member that
  /// does.
  private List<Long> sources() {
    return onSerial(() -> {
      List<Long> sources = new ArrayList<>();
      long leader = replica.leader();
      if (leader != 0 && leader != node.self()) {
        sources.add(leader);
      }
      for (Member.Kind kind : List.of(Member.Kind.STORAGE, Member.Kind.LOG)) {
        for (Member member : replica.participant().configuration().members()) {
          boolean isAnother = member.kind() == kind && member.node() != node.self();
          if (isAnother && !sources.contains(member.node())) {
            sources.add(member.node());
          }
        }
      }
      return sources;
    });
  }

  /// Installs a chunk, unless the installation has restarted in the meantime or the source was
  /// lagging.
  private boolean install(Cursor at, ReplicaMessage.SnapshotChunk chunk) throws IOException {
    ReplicaState state = replica.state();
    boolean first = state.cursor().length == 0;
    Cursor now = Cursor.decode(state.cursor());
    boolean moved = now.isComplete || !Arrays.equals(at.next, now.next);
    long atLeast = first ? state.membership().base() : state.appliedSlot();
    if (state.isServing() || moved || chunk.applied() < atLeast) {
      return false;
    }
    Cursor next =
        new Cursor(
            chunk.next().length == 0, Math.max(at.sourceSlotMax, chunk.applied()), chunk.next());
    ByteBuffer totals = ByteBuffer.wrap(chunk.totals());
    ReplicaState after =
        first
            ? state.restoring(
                chunk.applied(),
                PartitionStats.decode(totals),
                new ReplicaState.Order(totals.getLong(), totals.getLong()),
                next.encode())
            : state.restoring(state.appliedSlot(), state.totals(), state.order(), next.encode());
    try (Batch batch = node.store().batch()) {
      if (first) {
        preload = null;
        clear(batch);
      }
      SnapshotChunks.unpack(chunk.pairs(), batch);
      replica.applier().replace(after, batch);
    }
    if (first) {
      LOGGER.log(
          System.Logger.Level.INFO,
          "copying partition "
              + replica.group()
              + " to node "
              + NodeIdentity.node(node.self())
              + ": "
              + reason);
    }
    return true;
  }

  /// Applies the log entries after the snapshot. The replica starts serving once all chosen entries
  /// are applied.
  private boolean replay() {
    ReplicaState state = replica.state();
    long from = state.appliedSlot() + 1;
    long to = onSerial(replica::delivered) + 1;
    try {
      if (from < to) {
        LogFetch.Found found = LogFetch.read(replica.log(), from, to, REPLAY_BYTES);
        if (found.gone()) {
          onSerial(() -> {
            if (replica.state().phase() == ReplicaState.Phase.RESTORING) {
              reason = "the log no longer has the entries after the previous copy";
              abandonSnapshot();
            }
            return true;
          });
          return true;
        }
        return onSerial(() -> applyAll(from, found.entries()));
      }
      return onSerial(this::finish);
    } catch (IOException | CompletionException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, "snapshot installation is delayed: " + e.getMessage());
      return false;
    }
  }

  private boolean applyAll(long from, List<Entry> entries) throws IOException {
    boolean isContiguous = replica.state().appliedSlot() + 1 == from;
    if (isContiguous && !replica.state().isServing()) {
      entries.forEach(replica.applier()::choose);
      try {
        replica.applier().apply();
      } finally {
        // Entries that the store rejected will be read from the log again.
        replica.applier().takeChosen();
      }
    }
    return isContiguous && !entries.isEmpty();
  }

  private boolean finish() throws IOException {
    if (hasPendingState()) {
      // The data is about to be invalidated, so the replica must not lead or be counted on.
      return false;
    }
    ReplicaState state = replica.state();
    Cursor cursor = Cursor.decode(state.cursor());
    boolean isCaughtUp = state.appliedSlot() >= cursor.sourceSlotMax && cursor.isComplete;
    if (!isCaughtUp || state.appliedSlot() != replica.delivered() || state.isServing()) {
      return false;
    }
    // The snapshot reflects reconfigurations that this replica never applied.
    Participant participant = replica.participant();
    ReplicaState serving =
        state.withBase(
            state.membership().base(),
            participant.configurationSlot(),
            participant.configuration());
    node.vectors().drop(replica.group());
    replica.applier().load();
    replica.applier().replace(serving.restored(), null);
    replica.progress().onRebuilt();
    participant.restored(now());
    node.probes().hit("replica.restored");
    return true;
  }
}
