package dev.evenkeel.replica;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.Partition;
import dev.evenkeel.paxos.AcceptorRecord;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Entry;
import dev.evenkeel.paxos.Recovered;
import dev.evenkeel.paxos.Value;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.wal.LogReplay;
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

/// Finds out what the log and the store hold of each group, and brings the store up to what the log
/// says is chosen.
///
/// A node can leave a group and join it again. The log may then still hold the newest records of
/// the earlier membership, followed by a [MembershipMarker], which discards them.
public final class GroupRecovery implements LogReplay {
  private static final System.Logger LOGGER = System.getLogger(GroupRecovery.class.getName());

  private final ItemStore store;
  private final NavigableMap<Long, Group> groups = new TreeMap<>();

  /// Whether the record that was replayed last began a membership.
  private boolean beganMembership;

  /// One group, as far as the log has been read.
  private static final class Group {
    private @Nullable ReplicaState state;
    private Ballot promised = Ballot.NONE;

    /// The state in the store. Unlike `state`, it includes nothing that only the log records.
    private @Nullable ReplicaState stored;

    /// The last slot of a gap between the store and the chosen entries, or 0. A gap is an error
    /// only if no later membership discards those entries.
    private long missing;

    /// Every slot up to this is known as chosen.
    private long chosen;

    /// What the log's own records know as chosen: its entries up to there are the chosen ones.
    private long proven;

    /// Of the entries above that: their ballots, by slot.
    private final NavigableMap<Long, Ballot> unproven = new TreeMap<>();

    /// The store's promise: nothing of a higher ballot was applied.
    private Ballot applied = Ballot.NONE;

    /// Whether the log has the first record of a child that a split made in this recovery.
    private boolean begun = true;

    private boolean hasRecords;

    /// Where the oldest entry in the log lies; 0 while none was seen.
    private long oldest;

    /// Above what is applied; for a replica without state, above what is chosen.
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
  }

  private GroupRecovery(ItemStore store) {
    this.store = store;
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
      }
    }
    return recovery;
  }

  /// Where the protocol's knowledge begins: what the store has applied, or where the log begins.
  private static long start(ReplicaState state) {
    return state.isServing() ? state.appliedSlot() : state.membership().base();
  }

  @Override
  public void record(long number, byte kind, long ballot, long slot, ByteBuffer payload)
      throws IOException {
    beganMembership = false;
    LogRecords.Birth birth = LogRecords.birth(number, kind, payload);
    if (birth != null) {
      begin(number, birth);
      return;
    }
    Group group = groups.computeIfAbsent(number, _ -> new Group());
    group.hasRecords = true;
    Partition partition = LogRecords.partition(number, kind, payload);
    switch (LogRecords.decode(payload)) {
      case AcceptorRecord.Promised(var promised) -> promise(group, promised);
      case AcceptorRecord.Based(var base, var configuration) ->
          base(group, partition, base, configuration);
      case AcceptorRecord.Accepted(var entry, var chosen) -> accept(number, group, entry, chosen);
    }
  }

  @Override
  public boolean discardedEarlierRecords() {
    return beganMembership;
  }

  /// The child of a split has spoken: so its parent had ended, which the store may not know. Where
  /// the store has fallen back to before it had all of the parent, the child keeps what its log
  /// holds, and gets its items from others.
  private void begin(long number, LogRecords.Birth birth) throws IOException {
    Group child = groups.get(number);
    Group parent = groups.get(birth.parent());
    if ((child == null || child.state == null) && parent != null && parent.state != null) {
      choose(birth.parent(), parent, parent.state, Math.max(parent.chosen, birth.slot()));
      child = groups.get(number);
    }
    if (child == null || child.state == null) {
      dropKeepersOf(birth.partition());
      child = new Group();
      child.state =
          ReplicaState.based(birth.partition(), birth.slot(), birth.configuration(), birth.first());
      child.promised = birth.first();
      child.chosen = birth.slot();
      groups.put(number, child);
    }
    child.begun = true;
    child.hasRecords = true;
  }

  /// What a split makes begins with what its states say. One that is there already has come
  /// further.
  private void born(List<ReplicaState> children) {
    for (ReplicaState state : children) {
      Group child = new Group();
      child.state = state;
      child.promised = state.promised();
      child.chosen = state.appliedSlot();
      child.begun = false;
      groups.putIfAbsent(state.partition().group(), child);
    }
  }

  private static void promise(Group group, Ballot ballot) {
    if (ballot.isAbove(group.promised)) {
      group.promised = ballot;
    }
  }

  /// A base below what the store has applied is older than the store.
  ///
  /// @param partition of the replica, where this is its first record
  private void base(Group group, Partition partition, long slot, Configuration configuration)
      throws IOException {
    if (beginsMembership(group, slot)) {
      discardEarlierMembership(group);
    }
    ReplicaState state = group.state;
    if (state == null && slot > 0) {
      dropKeepersOf(partition);
    }
    if (state == null) {
      // The store never heard of this replica: it began with this record.
      group.state =
          slot == 0
              ? ReplicaState.first(partition, configuration)
              : ReplicaState.based(partition, slot, configuration, group.promised);
    } else if (slot > start(state)) {
      group.state = state.basedAnew(slot, configuration, group.promised);
    } else {
      return;
    }
    group.chosen = Math.max(slot, start(group.state));
    group.entries.headMap(group.chosen, true).clear();
  }

  /// Older releases wrote no marker. In their logs, a base also begins a membership if it follows a
  /// removal or lies below a chosen slot, because a member only ever moves its base forward.
  private static boolean beginsMembership(Group group, long base) {
    return base == MembershipMarker.SLOT
        || base < group.proven
        || (group.state != null && isRemoved(group.state));
  }

  /// Resets the group to its state in the store. The promise is kept: no ballot is used twice.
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
    group.oldest = 0;
    group.missing = 0;
    group.unproven.clear();
    group.entries.clear();
  }

  /// A replica joined its group here only after that of the partition was gone of which it comes,
  /// and which had not ended here: the store has fallen back to before that.
  private void dropKeepersOf(Partition joined) throws IOException {
    for (Group group : groups.values()) {
      ReplicaState state = group.state;
      if (state != null && isKeeper(state) && PartitionKeys.overlap(state.partition(), joined)) {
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
      throw new IOException("the log has entries of group " + number + " and no beginning of it");
    }
    if (entry.slot() > group.chosen) {
      group.entries.put(entry.slot(), entry);
    }
    if (chosen > group.chosen) {
      choose(number, group, state, chosen);
    }
  }

  /// Entries up to that slot are chosen: they are applied, or, where there is no state, passed.
  private void choose(long number, Group group, ReplicaState state, long upTo) throws IOException {
    NavigableMap<Long, Entry> chosen = group.entries.headMap(upTo, true);
    if (!chosen.isEmpty()) {
      group.state = state.isServing() ? apply(number, group, state, chosen) : pass(state, chosen);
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
        if (ChosenEntry.isAlone(entry)) {
          write(number, state, batch);
        }
        state = ChosenEntry.apply(entry, state, store, batch, this::born);
      }
      write(number, state, batch);
    }
    group.stored = state;
    return state;
  }

  private void write(long number, ReplicaState state, Batch batch) throws IOException {
    batch.put(StoredKeys.replicaState(number), state.encode());
    store.writeInTime(batch);
    batch.clear();
  }

  private static ReplicaState pass(ReplicaState before, NavigableMap<Long, Entry> chosen) {
    ReplicaState state = before;
    for (Entry entry : chosen.values()) {
      if (entry.value() instanceof Value.Reconfigure(var next)) {
        state = state.withBase(state.membership().base(), entry.slot(), next);
      }
    }
    return state;
  }

  /// What one replica starts with.
  ///
  /// @param begun whether the log has its first record
  public record Found(ReplicaState state, Recovered recovered, boolean begun) {}

  /// @param self identity of this node
  public List<Found> found(long self) throws IOException {
    // A split among what is chosen now makes groups more.
    for (long number : List.copyOf(groups.keySet())) {
      Group group = groups.get(number);
      if (group != null && group.state != null && !isRemoved(group.state)) {
        group.state = chooseAlone(number, group, group.state, self);
        if (group.missing != 0) {
          throw new IOException(
              "group " + number + " misses slots up to " + group.missing + " in the log");
        }
      }
    }
    dropFormerKeepers();
    disownDoubtful();
    List<Found> all = new ArrayList<>();
    for (Group group : groups.values()) {
      ReplicaState state = group.state;
      if (state != null && !isRemoved(state)) {
        all.add(new Found(state, recovered(group, state), group.begun));
      }
    }
    return all;
  }

  /// The removed groups that still have records in the log. Call it after [#found].
  public List<Long> removedWithRecords() {
    return groups.entrySet().stream()
        .filter(each -> each.getValue().hasRecords)
        .filter(each -> each.getValue().state != null && isRemoved(each.getValue().state))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// An entry may be applied before the log has it, and a crash may leave the log with what that
  /// slot held under a lower ballot. Such a log begins behind what is applied, for good: the next
  /// record that it gets would vouch for all before.
  private void disownDoubtful() {
    List<Group> doubtful = groups.values().stream().filter(GroupRecovery::isDoubtful).toList();
    if (doubtful.isEmpty()) {
      return;
    }
    try (Batch batch = store.batch()) {
      for (Group group : doubtful) {
        ReplicaState state = state(group);
        ReplicaState next =
            state.withBase(
                state.appliedSlot(), state.membership().slot(), state.membership().configuration());
        group.state = next;
        batch.put(StoredKeys.replicaState(next.partition().group()), next.encode());
      }
      store.writeInTime(batch);
      store.flush();
    } catch (IOException e) {
      // A node with a full disk starts all the same; the store is told with the next entry.
      LOGGER.log(
          System.Logger.Level.WARNING, "where logs begin is not saved yet: " + e.getMessage());
    }
  }

  /// What is accepted under the ballot in which a slot was chosen, or a higher one, is what was
  /// chosen.
  private static boolean isDoubtful(Group group) {
    ReplicaState state = group.state;
    return state != null
        && state.isServing()
        && group.unproven.headMap(state.appliedSlot(), true).values().stream()
            .anyMatch(ballot -> ballot.isBelow(group.applied));
  }

  /// Of two replicas that keep the same items, the one of the larger partition was dropped before
  /// the other came, though the log still has records of it.
  private void dropFormerKeepers() throws IOException {
    Comparator<Partition> order =
        Comparator.comparingLong(Partition::table)
            .thenComparing(Partition::from)
            .thenComparingInt(each -> each.to().length() == 0 ? 0 : 1)
            .thenComparing(Partition::to, Comparator.reverseOrder());
    List<Group> keepers =
        groups.values().stream()
            .filter(group -> group.state != null && isKeeper(group.state))
            .sorted(Comparator.comparing(group -> state(group).partition(), order))
            .toList();
    for (int i = 1; i < keepers.size(); i++) {
      Group larger = keepers.get(i - 1);
      if (PartitionKeys.overlap(state(larger).partition(), state(keepers.get(i)).partition())) {
        remove(larger);
      }
    }
  }

  private static ReplicaState state(Group group) {
    return Objects.requireNonNull(group.state, "a group that is known has a state");
  }

  private static boolean isKeeper(ReplicaState state) {
    return !isRemoved(state) && !state.hasEnded();
  }

  /// Deletes what a replica kept here, but not what those keep that came out of its partition.
  private void remove(Group group) throws IOException {
    ReplicaState removed = state(group).withPromise(group.promised).removed();
    List<Partition> later =
        groups.tailMap(removed.partition().group(), false).values().stream()
            .filter(other -> other.state != null && isKeeper(other.state))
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

  /// What the only member of a group has accepted is chosen.
  private ReplicaState chooseAlone(long number, Group group, ReplicaState before, long self)
      throws IOException {
    ReplicaState state = before;
    while (!group.entries.isEmpty() && isAlone(state, self)) {
      choose(number, group, state, group.entries.firstKey());
      state = group.state == null ? state : group.state;
    }
    return state;
  }

  private static boolean isAlone(ReplicaState state, long self) {
    Configuration configuration = state.membership().configuration();
    return configuration.members().size() == 1 && configuration.isStorage(self);
  }

  private static Recovered.Stage stage(Group group, ReplicaState state) {
    if (!group.begun) {
      return Recovered.Stage.BORN;
    }
    return state.hasEnded() ? Recovered.Stage.ENDED : Recovered.Stage.ALIVE;
  }

  /// A log that lacks the last of what is applied is passed on to nobody.
  private static Recovered recovered(Group group, ReplicaState state) {
    long start = Math.max(start(state), group.chosen);
    boolean reachesBack =
        group.oldest != 0 && (group.proven >= start || group.unproven.containsKey(start));
    return new Recovered(
        group.promised,
        start,
        Math.min(state.membership().slot(), start),
        state.membership().configuration(),
        start,
        List.copyOf(group.entries.tailMap(start, false).values()),
        reachesBack
            ? Math.min(Math.max(group.oldest - 1, state.membership().base()), start)
            : start,
        !state.isServing(),
        stage(group, state));
  }
}
