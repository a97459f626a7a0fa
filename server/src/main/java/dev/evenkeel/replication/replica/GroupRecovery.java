package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Recovered;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.LogReplay;
import dev.evenkeel.replication.partition.PartitionStats;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Recovers each group's state from the log and the store at startup, and applies the entries that
/// the log shows as chosen.
///
/// A node can leave a group and join it again. The log may then still hold the latest records of
/// the earlier membership, followed by a [MembershipMarker], which discards them.
public final class GroupRecovery implements LogReplay {
  private static final System.Logger LOGGER = System.getLogger(GroupRecovery.class.getName());

  private final ItemStore store;
  private final LostRanges lost;
  private final NavigableMap<Long, Group> groups = new TreeMap<>();

  /// Whether the last replayed record started a new membership.
  private boolean beganMembership;

  /// The state of one group at the current point of the replay.
  private static final class Group {
    private @Nullable ReplicaState state;
    private Ballot promised = Ballot.NONE;

    /// The state in the store. Unlike `state`, it excludes changes that exist only in the log.
    private @Nullable ReplicaState stored;

    /// The last slot of a gap between the store and the chosen entries, or 0. A gap is an error
    /// only if no later membership discards those entries.
    private long missing;

    /// All slots up to this one are known to be chosen.
    private long chosen;

    /// The highest slot that the log's own records show as chosen. Its entries up to that slot are
    /// the chosen ones.
    private long proven;

    /// The ballots of the log's entries above `proven`, by slot.
    private final NavigableMap<Long, Ballot> unproven = new TreeMap<>();

    /// The highest slot that was known to be chosen at the time of a promise. The log's earlier
    /// records have the chosen values up to that slot, but may not reach it.
    private long chosenAtPromise;

    /// The promise in the store. No entry with a higher ballot has been applied.
    private Ballot applied = Ballot.NONE;

    /// False for a split child created during this recovery, until its first log record is found.
    private boolean hasFirstRecord = true;

    private boolean hasRecords;

    /// The slot of the oldest entry in the log; 0 until one is seen.
    private long oldest;

    /// The entries after the applied slot or, for a replica without state, after the chosen slot.
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
  }

  private GroupRecovery(ItemStore store) throws IOException {
    this.store = store;
    this.lost = LostRanges.load(store);
  }

  public static GroupRecovery of(ItemStore store) throws IOException {
    GroupRecovery recovery = new GroupRecovery(store);
    StoredKeys.Range states = StoredKeys.all(0, StoredKeys.Kind.REPLICA_STATE);
    try (Cursor cursor = store.scan(states.from(), states.to(), false)) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        long number = ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
        Group group = new Group();
        ReplicaState state = ReplicaState.decode(number, cursor.value());
        group.state = state;
        group.stored = state;
        group.promised = state.promised();
        group.applied = state.promised();
        group.chosen = start(state);
        recovery.groups.put(number, group);
        recovery.lost.extendToItems(state, store);
      }
    }
    return recovery;
  }

  /// Counts the replicas that the store has. The log may add more.
  public int storedReplicas() {
    return (int)
        groups.values().stream()
            .filter(group -> group.stored != null && !isRemoved(group.stored))
            .count();
  }

  /// Returns the slot from which Paxos resumes: the applied slot, or the log's base if the replica
  /// has no state.
  private static long start(ReplicaState state) {
    return state.isServing() ? state.appliedSlot() : state.membership().base();
  }

  @Override
  public void record(long number, byte kind, long ballot, long slot, ByteBuffer payload)
      throws IOException {
    beganMembership = false;
    LogRecords.ChildStart childStart = LogRecords.childStart(number, kind, payload);
    if (childStart != null) {
      begin(number, childStart);
      return;
    }
    Group group = groups.computeIfAbsent(number, _ -> new Group());
    group.hasRecords = true;
    Partition partition = LogRecords.partition(number, kind, payload);
    switch (LogRecords.decode(payload)) {
      case AcceptorRecord.Promised(var promised) -> {
        promise(group, promised);
        // A promise is logged under the first slot that was not known to be chosen.
        group.chosenAtPromise = slot - 1;
      }
      case AcceptorRecord.Based(var base, var configuration) ->
          base(group, partition, base, configuration);
      case AcceptorRecord.Accepted(var entry, var chosen) -> accept(number, group, entry, chosen);
    }
  }

  @Override
  public boolean discardedEarlierRecords() {
    return beganMembership;
  }

  /// Handles the first record of a split child. The record proves that the parent was split, even
  /// if the store does not reflect that. If the store has reverted to before it held all of the
  /// parent, the child keeps its log and fetches its items from peers.
  private void begin(long number, LogRecords.ChildStart childStart) throws IOException {
    Group child = groups.get(number);
    Group parent = groups.get(childStart.parent());
    if ((child == null || child.state == null) && parent != null && parent.state != null) {
      choose(childStart.parent(), parent, parent.state, Math.max(parent.chosen, childStart.slot()));
      child = groups.get(number);
    }
    if (child == null || child.state == null) {
      dropOverlapping(childStart.partition());
      child = new Group();
      child.state =
          ReplicaState.based(
              childStart.partition(),
              childStart.slot(),
              childStart.configuration(),
              childStart.first());
      child.promised = childStart.first();
      child.chosen = childStart.slot();
      groups.put(number, child);
    }
    child.hasFirstRecord = true;
    child.hasRecords = true;
  }

  /// Registers the children of a split with their initial states. A child that is already known has
  /// newer state and is left alone.
  private void addChildren(List<ReplicaState> children) {
    for (ReplicaState state : children) {
      Group child = new Group();
      child.state = state;
      child.promised = state.promised();
      child.chosen = state.appliedSlot();
      child.hasFirstRecord = false;
      groups.putIfAbsent(state.partition().group(), child);
    }
  }

  private static void promise(Group group, Ballot ballot) {
    if (ballot.isAbove(group.promised)) {
      group.promised = ballot;
    }
  }

  /// Handles a base record. A base at or below the applied slot is older than the store and is
  /// ignored.
  ///
  /// @param partition the replica's partition, if this is its first record
  private void base(Group group, Partition partition, long slot, Configuration configuration)
      throws IOException {
    if (beginsMembership(group, slot)) {
      discardEarlierMembership(group);
    }
    ReplicaState state = group.state;
    if (state == null && slot > 0) {
      dropOverlapping(partition);
    }
    if (state == null) {
      // The store has no state for this replica, so this is its first record.
      group.state =
          slot == 0
              ? ReplicaState.first(partition, configuration)
              : ReplicaState.based(partition, slot, configuration, group.promised);
    } else if (slot > start(state)) {
      group.state = state.rebased(slot, configuration, group.promised);
    } else {
      return;
    }
    group.chosen = Math.max(slot, start(group.state));
    group.entries.headMap(group.chosen, true).clear();
  }

  /// Older releases wrote no marker. In their logs, a base also starts a membership if it follows a
  /// removal or is below a chosen slot, because a member only ever moves its base forward.
  private static boolean beginsMembership(Group group, long base) {
    return base == MembershipMarker.SLOT
        || base < group.proven
        || (group.state != null && isRemoved(group.state));
  }

  /// Resets the group to its state in the store. The promise is kept, so that no ballot is used
  /// twice.
  private void discardEarlierMembership(Group group) {
    ReplicaState stored = group.stored;
    if (stored == null) {
      return;
    }
    beganMembership = true;
    group.state = stored;
    group.applied = stored.promised();
    group.chosen = start(stored);
    group.proven = 0;
    group.chosenAtPromise = 0;
    group.oldest = 0;
    group.missing = 0;
    group.unproven.clear();
    group.entries.clear();
  }

  /// Removes the replicas that overlap a joined partition. A node joins a child's group only after
  /// removing its unsplit replica of the parent, so an overlap means that the store has reverted to
  /// before that removal.
  private void dropOverlapping(Partition joined) throws IOException {
    for (Group group : groups.values()) {
      ReplicaState state = group.state;
      if (state != null && ownsItems(state) && PartitionKeys.overlap(state.partition(), joined)) {
        remove(group);
      }
    }
  }

  private void accept(long number, Group group, Entry entry, long chosen) throws IOException {
    promise(group, entry.ballot());
    if (group.oldest == 0) {
      group.oldest = entry.slot();
    }
    group.proven = Math.max(group.proven, chosen);
    group.unproven.put(entry.slot(), entry.ballot());
    group.unproven.headMap(group.proven, true).clear();
    ReplicaState state = group.state;
    if (state == null) {
      throw new IOException("the log has entries of group " + number + " but no initial record");
    }
    if (entry.slot() > group.chosen) {
      group.entries.put(entry.slot(), entry);
    }
    if (chosen > group.chosen) {
      choose(number, group, state, chosen);
    }
  }

  /// Marks the entries up to the slot as chosen. They are applied or, if the replica has no state,
  /// skipped.
  private void choose(long number, Group group, ReplicaState state, long upTo) throws IOException {
    NavigableMap<Long, Entry> chosen = group.entries.headMap(upTo, true);
    if (!chosen.isEmpty()) {
      group.state = state.isServing() ? apply(number, group, state, chosen) : skip(state, chosen);
    }
    chosen.clear();
    group.chosen = upTo;
  }

  private ReplicaState apply(
      long number, Group group, ReplicaState before, NavigableMap<Long, Entry> chosen)
      throws IOException {
    ReplicaState state = before;
    try (Batch batch = store.batch()) {
      for (Entry entry : chosen.values()) {
        if (entry.slot() != state.appliedSlot() + 1) {
          group.missing = group.missing == 0 ? entry.slot() - 1 : group.missing;
          break;
        }
        if (ChosenEntry.needsOwnBatch(entry)) {
          write(number, state, batch);
        }
        state = ChosenEntry.apply(entry, state, store, batch, this::addChildren);
      }
      write(number, state, batch);
    }
    group.stored = state;
    return state;
  }

  private void write(long number, ReplicaState state, Batch batch) throws IOException {
    batch.put(StoredKeys.replicaState(number), state.encode());
    store.writeBlocking(batch);
    batch.clear();
  }

  private static ReplicaState skip(ReplicaState before, NavigableMap<Long, Entry> chosen) {
    ReplicaState state = before;
    for (Entry entry : chosen.values()) {
      if (entry.value() instanceof Value.Reconfigure(var next)) {
        state = state.withBase(state.membership().base(), entry.slot(), next);
      }
    }
    return state;
  }

  /// The recovered state of one replica.
  ///
  /// @param hasFirstRecord whether the log contains the replica's first record
  public record RecoveredReplica(ReplicaState state, Recovered recovered, boolean hasFirstRecord) {}

  /// Completes recovery and returns the replicas to open.
  ///
  /// @param self this node's ID
  public List<RecoveredReplica> finish(long self) throws IOException {
    // Iterate over a copy, because applying a split adds groups.
    for (long number : List.copyOf(groups.keySet())) {
      Group group = groups.get(number);
      if (group != null && group.state != null && !isRemoved(group.state)) {
        group.state = chooseAsSoleMember(number, group, group.state, self);
        if (group.missing != 0) {
          throw new IOException(
              "group "
                  + number
                  + " is missing slots up to "
                  + group.missing
                  + " in the log, so the store is older than the log or has lost files; if no peers can rebuild the node, restore a backup or rescue the tables with 'evenkeel dump'");
        }
      }
    }
    dropSupersededOwners();
    rebaseSuspectLogs();
    List<RecoveredReplica> all = new ArrayList<>();
    for (Group group : groups.values()) {
      ReplicaState state = group.state;
      if (state != null && !isRemoved(state)) {
        all.add(new RecoveredReplica(state, recovered(group, state), group.hasFirstRecord));
      }
    }
    return lost.isEmpty() ? all : discardLost(all);
  }

  /// Discards the data of the replicas that a salvaged store holds only in part. They keep their
  /// logs and votes, and fetch a snapshot. A split parent is removed, and copied again by its
  /// peers.
  private List<RecoveredReplica> discardLost(List<RecoveredReplica> all) throws IOException {
    List<RecoveredReplica> kept = new ArrayList<>();
    try (Batch batch = store.batch()) {
      for (RecoveredReplica replica : all) {
        ReplicaState state = replica.state;
        long number = state.partition().group();
        if (!lost.affects(state)) {
          kept.add(replica);
        } else if (state.isSplit()) {
          remove(Objects.requireNonNull(groups.get(number)));
        } else {
          Recovered log = replica.recovered.withoutStore();
          long base = Math.max(log.truncated(), state.membership().slot());
          ReplicaState empty =
              state.isServing()
                  ? state.rebased(base, state.membership().configuration(), log.promised())
                  : state.restoring(0, PartitionStats.NONE, ReplicaState.Order.NONE, new byte[0]);
          batch.put(StoredKeys.replicaState(number), empty.encode());
          kept.add(new RecoveredReplica(empty, log, replica.hasFirstRecord));
        }
      }
      lost.clear(batch);
      store.writeBlocking(batch);
    }
    store.flush();
    return kept;
  }

  /// Returns the removed groups that still have records in the log. Call it after [#finish].
  public List<Long> removedWithRecords() {
    return groups.entrySet().stream()
        .filter(each -> each.getValue().hasRecords)
        .filter(each -> each.getValue().state != null && isRemoved(each.getValue().state))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// An entry can be applied before the local log has it, so after a crash the log may still hold
  /// that slot's value from a lower ballot. The base of such a log is moved to the applied slot
  /// permanently, because the next record appended would mark all earlier ones as chosen.
  private void rebaseSuspectLogs() {
    List<Group> suspect = groups.values().stream().filter(GroupRecovery::isSuspect).toList();
    if (suspect.isEmpty()) {
      return;
    }
    try (Batch batch = store.batch()) {
      for (Group group : suspect) {
        ReplicaState state = state(group);
        ReplicaState next =
            state.withBase(
                state.appliedSlot(), state.membership().slot(), state.membership().configuration());
        group.state = next;
        batch.put(StoredKeys.replicaState(next.partition().group()), next.encode());
      }
      store.writeBlocking(batch);
      store.flush();
    } catch (IOException e) {
      // A node with a full disk must still start. The base is stored with the next entry.
      LOGGER.log(
          System.Logger.Level.WARNING, "cannot save the log base positions yet: " + e.getMessage());
    }
  }

  /// Whether the log may hold a stale value for an applied slot. Only a value accepted in the
  /// ballot that chose the slot, or in a higher one, is certain to be the chosen value. So is one
  /// that was known to be chosen when the replica promised a later ballot. Without that, a power
  /// failure during an election would cost the log, and the archive its latest entries.
  private static boolean isSuspect(Group group) {
    ReplicaState state = group.state;
    return state != null
        && state.isServing()
        && group.unproven.headMap(state.appliedSlot(), true).entrySet().stream()
            .anyMatch(each ->
                each.getKey() > group.chosenAtPromise && each.getValue().isBelow(group.applied));
  }

  /// If two replicas hold the same items, the one with the larger partition was dropped before the
  /// other was created, even though the log still has its records. Removes it again.
  private void dropSupersededOwners() throws IOException {
    Comparator<Partition> order =
        Comparator.comparingLong(Partition::table)
            .thenComparing(Partition::from)
            .thenComparingInt(each -> each.to().length() == 0 ? 0 : 1)
            .thenComparing(Partition::to, Comparator.reverseOrder());
    List<Group> owners =
        groups.values().stream()
            .filter(group -> group.state != null && ownsItems(group.state))
            .sorted(Comparator.comparing(group -> state(group).partition(), order))
            .toList();
    for (int i = 1; i < owners.size(); i++) {
      Group larger = owners.get(i - 1);
      if (PartitionKeys.overlap(state(larger).partition(), state(owners.get(i)).partition())) {
        remove(larger);
      }
    }
  }

  private static ReplicaState state(Group group) {
    return Objects.requireNonNull(group.state, "a known group must have a state");
  }

  private static boolean ownsItems(ReplicaState state) {
    return !isRemoved(state) && !state.isSplit();
  }

  /// Deletes a replica's data, except for the ranges that belong to its descendants.
  private void remove(Group group) throws IOException {
    ReplicaState removed = state(group).withPromise(group.promised).removed();
    List<Partition> later =
        groups.tailMap(removed.partition().group(), false).values().stream()
            .filter(other -> other.state != null && ownsItems(other.state))
            .map(other -> state(other).partition())
            .toList();
    group.state = removed;
    group.stored = removed;
    try (Batch batch = store.batch()) {
      for (StoredKeys.Range range : PartitionKeys.everythingBut(removed.partition(), later)) {
        batch.deleteRange(range.from(), range.to());
      }
      write(removed.partition().group(), removed, batch);
    }
  }

  private static boolean isRemoved(ReplicaState state) {
    return state.phase() == ReplicaState.Phase.REMOVED;
  }

  /// In a single-member group, every accepted entry is chosen.
  private ReplicaState chooseAsSoleMember(long number, Group group, ReplicaState before, long self)
      throws IOException {
    ReplicaState state = before;
    while (!group.entries.isEmpty() && isSoleMember(state, self)) {
      choose(number, group, state, group.entries.firstKey());
      state = group.state == null ? state : group.state;
    }
    return state;
  }

  private static boolean isSoleMember(ReplicaState state, long self) {
    Configuration configuration = state.membership().configuration();
    return configuration.members().size() == 1 && configuration.isStorage(self);
  }

  private static Recovered.Stage stage(Group group, ReplicaState state) {
    if (!group.hasFirstRecord) {
      return Recovered.Stage.BORN;
    }
    return state.isSplit() ? Recovered.Stage.ENDED : Recovered.Stage.ALIVE;
  }

  /// If the log is missing the last applied entry, none of it is offered to peers.
  private static Recovered recovered(Group group, ReplicaState state) {
    long start = Math.max(start(state), group.chosen);
    boolean coversApplied =
        group.oldest != 0 && (group.proven >= start || group.unproven.containsKey(start));
    return new Recovered(
        group.promised,
        start,
        Math.min(state.membership().slot(), start),
        state.membership().configuration(),
        start,
        List.copyOf(group.entries.tailMap(start, false).values()),
        coversApplied
            ? Math.min(Math.max(group.oldest - 1, state.membership().base()), start)
            : start,
        !state.isServing(),
        stage(group, state));
  }
}
