package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionCodec;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.engine.wal.LogSalvage;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StoppedReplicas;
import dev.evenkeel.replication.storagenode.KnownStarts;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The part of a report that describes one [Remains]. Methods block.
///
/// ```
/// key = node (2) ‖ number of the source (1) ‖ 0                         the summary
///                                           ‖ 1 ‖ stored key            a stored value
///                                           ‖ 2 ‖ group (8) ‖ slot (8)  a vote
/// ```
///
/// The stored values are the system tables, and each partition's locks, schema and split history.
final class Source {
  private static final int PREFIX_BYTES = 4;
  private static final int SUMMARY = 0;
  private static final int PAIR = 1;
  private static final int VOTE = 2;

  private final ItemStore reports;
  private final int number;
  final int node;
  final SortedMap<Long, StoppedReplicas.Replica> replicas = new TreeMap<>();
  final Map<Transaction, Long> commits = new LinkedHashMap<>();
  final List<Remnant> remnants = new ArrayList<>();
  String name = "";
  String cluster = "";

  /// See [Remains#isContested].
  boolean isContested;

  /// Describes the damage, if there is any.
  String problem = "";

  /// The identity whose votes are all here, or 0.
  long voter;

  /// The start count of the voter, and those that it has seen of other nodes, by identity.
  final Map<Long, Long> starts = new TreeMap<>();

  /// All data, if this process has read the files itself.
  @Nullable ItemStore local;

  Source(ItemStore reports, int node, int number) {
    this.reports = reports;
    this.node = node;
    this.number = number;
  }

  /// Reads the files into the report.
  void survey(Remains remains) throws IOException {
    name = remains.name();
    cluster = remains.cluster();
    isContested = remains.isContested();
    @Nullable ItemStore store = remains.store();
    @Nullable StoppedReplicas found = store == null ? null : open(store);
    if (store == null || found == null) {
      problem = "the store is unreadable";
    } else {
      local = store;
      LogSalvage.read(remains.disk(), LogOptions.DEFAULT.directory(), found);
      problem =
          found.isLogIntact() ? "" : "the log is damaged, and only its intact records are used";
      voter = found.isLogIntact() ? remains.identity() : 0;
      readStarts(remains);
      for (ReplicaState state : found.incomplete()) {
        remnants.add(Remnant.survey(this, state, store));
      }
      remnants.removeIf(each -> each.items() == 0);
      for (StoppedReplicas.Replica replica : found.finish()) {
        replicas.put(replica.group(), replica);
        for (StoredKeys.Range range : reported(replica.state())) {
          Pairs.copy(store, range, reports, key -> key(PAIR, key));
        }
      }
    }
    Pairs.put(reports, key(SUMMARY, new byte[0]), summary());
  }

  private void readStarts(Remains remains) throws IOException {
    KnownStarts known = new KnownStarts(remains.disk());
    known.read("").forEach(each -> starts.put(each.identity(), each.startCount()));
    starts.put(voter, NodeFile.startCount(remains.disk()));
    if (known.isStale(voter)) {
      markStale();
    }
  }

  /// Discounts the votes if another node has seen a later start of the voter.
  void compareStarts(Source other) {
    if (voter != 0 && other.starts.getOrDefault(voter, 0L) > starts.getOrDefault(voter, 0L)) {
      markStale();
    }
  }

  private void markStale() {
    voter = 0;
    problem = "the data directory is an old copy, so it may have forgotten writes";
  }

  private @Nullable StoppedReplicas open(ItemStore store) {
    try {
      return new StoppedReplicas(store, new Collector());
    } catch (IOException _) {
      return null;
    }
  }

  private final class Collector implements StoppedReplicas.Votes {
    private final Map<Long, CommitEvidence> evidence = new HashMap<>();

    @Override
    public void onLogged(long group, Entry entry) {
      if (entry.value() instanceof Value.Command(var bytes)) {
        evidence
            .computeIfAbsent(group, _ -> new CommitEvidence(commits))
            .onCommand(Command.decode(ByteBuffer.wrap(bytes)));
      }
    }

    @Override
    public void onGap(long group) {
      evidence.remove(group);
    }

    @Override
    public void onVote(long group, Entry entry, boolean isChosen) throws IOException {
      Vote best =
          Objects.requireNonNull(Vote.best(vote(group, entry.slot()), new Vote(entry, isChosen)));
      Pairs.put(reports, voteKey(group, entry.slot()), best.encode());
    }
  }

  private static List<StoredKeys.Range> reported(@Nullable ReplicaState state) {
    if (state == null) {
      return List.of();
    }
    long group = state.partition().group();
    return ReservedGroups.has(group)
        ? StoppedReplicas.ranges(state)
        : List.of(
            PartitionKeys.locks(state.partition()),
            StoredKeys.all(group, StoredKeys.Kind.PARTITION_SCHEMA),
            StoredKeys.all(group, StoredKeys.Kind.PARENT_RECORD),
            StoredKeys.all(group, StoredKeys.Kind.SPLIT_RECORD));
  }

  private byte[] summary() {
    WireWriter out =
        new WireWriter(0).text(name).text(cluster).text(problem).int64(voter).bool(isContested);
    out.list(starts.entrySet(), each -> out.int64(each.getKey()).int64(each.getValue()));
    out.list(
        replicas.values(),
        each ->
            out.int64(each.group())
                .bytes(each.state() == null ? new byte[0] : each.state().encode())
                .int64(each.horizon())
                .bool(each.isRemoved()));
    out.list(
        commits.entrySet(),
        each -> {
          TransactionCodec.write(each.getKey(), out);
          out.int64(each.getValue());
        });
    out.list(remnants, each -> each.write(out));
    return out.finish();
  }

  /// Reads the summary of a report that was loaded from a file. Returns false if there is none.
  boolean load() throws IOException {
    byte @Nullable [] summary = reports.get(key(SUMMARY, new byte[0]));
    if (summary == null) {
      return false;
    }
    try {
      decode(new WireReader(summary));
    } catch (RuntimeException e) {
      // The decoder of a replica's state throws unchecked exceptions.
      throw new IOException("it is damaged, or not a report", e);
    }
    return true;
  }

  private void decode(WireReader in) throws IOException {
    name = in.text();
    cluster = in.text();
    problem = in.text();
    voter = in.int64();
    isContested = in.bool();
    for (int left = in.count(); left > 0; left--) {
      starts.put(in.int64(), in.int64());
    }
    for (int left = in.count(); left > 0; left--) {
      long group = in.int64();
      byte[] state = in.bytes();
      replicas.put(
          group,
          new StoppedReplicas.Replica(
              group,
              state.length == 0 ? null : ReplicaState.decode(group, state),
              in.int64(),
              in.bool()));
    }
    for (int left = in.count(); left > 0; left--) {
      commits.put(TransactionCodec.transaction(in), in.int64());
    }
    for (int left = in.count(); left > 0; left--) {
      remnants.add(Remnant.read(this, in));
    }
  }

  @Nullable Vote vote(long group, long slot) throws IOException {
    return Vote.decode(reports.get(voteKey(group, slot)));
  }

  /// Copies a replica's data to a store.
  ///
  /// @param isWhole whether to copy more than the report has, if the files are here
  void copy(ReplicaState state, boolean isWhole, ItemStore to) throws IOException {
    // Before its first entry, a group has no data. Any keys in its range belong to its descendants.
    for (StoredKeys.Range range :
        state.appliedSlot() == 0 ? List.<StoredKeys.Range>of() : StoppedReplicas.ranges(state)) {
      if (isWhole && local != null) {
        Pairs.copy(local, range, to, key -> key);
      } else {
        copyReported(range, to);
      }
    }
  }

  void copyReported(StoredKeys.Range range, ItemStore to) throws IOException {
    Pairs.copy(
        reports,
        new StoredKeys.Range(key(PAIR, range.from()), key(PAIR, range.to())),
        to,
        key -> Arrays.copyOfRange(key, PREFIX_BYTES, key.length));
  }

  private byte[] voteKey(long group, long slot) {
    return key(VOTE, ByteBuffer.allocate(2 * Long.BYTES).putLong(group).putLong(slot).array());
  }

  private byte[] key(int kind, byte[] rest) {
    return ByteBuffer.allocate(PREFIX_BYTES + rest.length)
        .putShort((short) node)
        .put((byte) number)
        .put((byte) kind)
        .put(rest)
        .array();
  }

  /// Returns the keys of all sources of a node.
  static StoredKeys.Range keysOf(int node) {
    byte[] from = ByteBuffer.allocate(Short.BYTES).putShort((short) node).array();
    return new StoredKeys.Range(
        from, ByteBuffer.allocate(PREFIX_BYTES).put(from).putShort((short) -1).array());
  }
}
