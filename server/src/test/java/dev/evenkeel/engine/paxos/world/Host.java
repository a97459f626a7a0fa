package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Effects;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.MessageFormat;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.engine.paxos.Recovered;
import dev.evenkeel.engine.paxos.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The simulated host of one participant: its log, its store and its clients' proposals.
final class Host implements Effects {
  private static final int FETCHED_MAX = 4;
  private static final long FETCH_NANOS = 3_000_000;

  final NodeProcess process;
  final long group;
  final NodeDisk.Group disk;
  final Participant participant;

  /// The commands that clients have proposed in this incarnation, by slot.
  final Map<Long, Value> proposed = new TreeMap<>();

  private final RandomGenerator random;
  private final Invariants invariants;

  private long appended;
  private long durable;
  private boolean isFetchingState;

  /// Whether the participant was busy after its last event. Only then is it ticked.
  private boolean needsTick;

  Host(NodeProcess process, long group) {
    this.process = process;
    this.group = group;
    this.disk = process.machine.disk.group(group);
    this.invariants = process.world.invariants;
    this.random = process.world.stream(Machine.index(process.identity));
    Recovered recovered = recovered();
    invariants.recovered(process.identity, group, recovered);
    this.participant =
        new Participant(
            new Participant.Identity(group, process.identity),
            recovered,
            process.world.options,
            process.support,
            new Participant.Host(this, random, process.world.coverage::add));
  }

  void start() {
    participant.start(process.now());
    afterEvent();
  }

  /// Must be called after each event, to schedule a tick if the participant is busy.
  void afterEvent() {
    needsTick |= participant.isBusy(process.now());
  }

  private Recovered recovered() {
    LogImage log = disk.durable;
    Store.State state = disk.store.state();
    boolean restoring = state.applied() < log.truncated;
    long applied = restoring ? log.truncated : state.applied();
    long slot = restoring ? log.configurationSlot : state.configurationSlot();
    List<Entry> accepted = new ArrayList<>(log.entries.tailMap(applied, false).values());
    Entry newest = log.entries.get(applied);
    boolean isSame = newest != null && newest.ballot().equals(state.ballot());
    if (applied > log.truncated && log.chosen < applied && !isSame) {
      // The store may have become durable before the log, so the log's entries may not be the
      // chosen ones.
      log.release(applied, slot, state.configuration());
      disk.written = log.copy();
    }
    return new Recovered(
        log.promised,
        applied,
        slot,
        restoring ? log.configuration : state.configuration(),
        Math.max(applied, log.chosen),
        accepted,
        log.truncated,
        restoring || state.applied() < 0);
  }

  // Effects.

  @Override
  public void send(long node, Message message) {
    invariants.sends(this, message);
    process.world.nemesis.onSend(this, node, message);
    byte[] bytes = MessageFormat.encode(message);
    process.world.wire.send(
        process.machine,
        node,
        Arrays.hashCode(bytes),
        to -> to.receive(group, process.identity, decode(bytes)));
  }

  private static Message decode(byte[] bytes) {
    try {
      return MessageFormat.decode(bytes);
    } catch (IOException e) {
      throw new AssertionError("a message cannot be read", e);
    }
  }

  @Override
  public void append(AcceptorRecord record) {
    appended++;
    process.machine.disk.append(group, record);
    invariants.appends(this, record);
  }

  @Override
  public void choose(Entry entry) {
    invariants.chooses(this, entry);
    Value mine = proposed.remove(entry.slot());
    if (mine != null && mine.equals(entry.value())) {
      invariants.acknowledged(group, entry.slot());
    }
    apply(entry);
  }

  private void apply(Entry entry) {
    if (!isVoid() && entry.slot() == disk.store.state().applied() + 1) {
      disk.store.apply(entry);
      invariants.applied(group, disk.store.state());
    }
  }

  @Override
  public void based(long slot, Configuration configuration) {
    invariants.based(this, slot, configuration);
  }

  @Override
  public void fetch(Fetch purpose, long from, long to) {
    process.later(
        FETCH_NANOS,
        () -> {
          if (isClosed()) {
            return;
          }
          List<Entry> found = read(from, to);
          participant.fetched(purpose, found.isEmpty() ? null : found, process.now());
          afterEvent();
        });
  }

  /// Whether this replica has been removed. A new one may have been opened in its place.
  private boolean isClosed() {
    return process.hosts.get(group) != this;
  }

  /// Reads a few consecutive entries.
  private List<Entry> read(long from, long to) {
    List<Entry> found = new ArrayList<>();
    for (long slot = from; slot < to && found.size() < FETCHED_MAX; slot++) {
      Entry entry = disk.written.entries.get(slot);
      if (entry == null) {
        break;
      }
      found.add(entry);
    }
    return found;
  }

  @Override
  public void changed() {}

  // Log and store handling.

  void synced(int count) {
    durable += count;
    invariants.durable(this);
    participant.durable(durable, process.now());
    afterEvent();
  }

  boolean isVoid() {
    return disk.store.state().applied() < disk.written.truncated
        || disk.store.state().applied() < 0;
  }

  /// @param lapsed whether this node's support for the owner of the ballot has lapsed
  void tick(boolean lapsed, long now) {
    if (needsTick || lapsed) {
      needsTick = false;
      participant.tick(now);
      afterEvent();
    }
    if (participant.isRestoring()) {
      if (disk.wantsStore || participant.configuration().isStorage(process.identity)) {
        restore();
      }
    } else if (random.nextInt(10) == 0) {
      flush();
    }
    if (process.world.truncates && random.nextInt(10) == 0) {
      release();
    }
  }

  private void flush() {
    disk.store.flush();
    invariants.flushed(this);
    participant.stored(disk.store.durable().applied());
    afterEvent();
  }

  /// Truncates the log up to the slot that is durable in the local store or, for a log replica, in
  /// all stores.
  private void release() {
    boolean hasStore = participant.configuration().isStorage(process.identity);
    long stored = disk.store.durable().applied();
    long everywhere = participant.storedEverywhere();
    long slot =
        hasStore
            ? Math.min(stored, participant.storedByQuorum())
            : isVoid() ? everywhere : Math.min(everywhere, stored);
    long upTo = Math.min(slot, disk.durable.chosen) - random.nextInt(12);
    if (upTo > disk.durable.truncated && disk.durable.entries.containsKey(upTo)) {
      disk.durable.release(upTo);
      disk.written.release(upTo);
      participant.truncate(upTo);
      invariants.released(this, upTo);
    }
  }

  /// Restores the store by copying another replica's state and then replaying the log after it.
  private void restore() {
    if (!isVoid()) {
      replay();
    } else if (!isFetchingState && random.nextInt(4) == 0) {
      isFetchingState = true;
      process.later(20_000_000, this::install);
    }
  }

  private void install() {
    isFetchingState = false;
    Machine[] machines = process.world.machines;
    NodeProcess source = machines[random.nextInt(machines.length)].process;
    Host host = source == null || source == process ? null : source.hosts.get(group);
    if (isClosed() || host == null || host.participant.isRestoring() || host.process.isPaused()) {
      return;
    }
    Store.State state = host.disk.store.state();
    if (participant.isRestoring() && state.applied() >= disk.written.truncated) {
      disk.store.install(state);
      invariants.applied(group, state);
      invariants.flushed(this);
    }
  }

  private void replay() {
    for (Entry entry : disk.written.entries.tailMap(disk.store.state().applied(), false).values()) {
      if (entry.slot() > participant.chosen()) {
        break;
      }
      apply(entry);
    }
    if (disk.store.state().applied() >= participant.chosen()) {
      participant.restored(process.now());
      afterEvent();
    }
  }

  long durableCount() {
    return durable;
  }

  long appendedCount() {
    return appended;
  }
}
