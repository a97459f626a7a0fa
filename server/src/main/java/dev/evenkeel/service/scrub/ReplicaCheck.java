package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.cluster.message.ScrubMessage.CheckReplicas;
import dev.evenkeel.cluster.message.ScrubMessage.Digest;
import dev.evenkeel.cluster.message.ScrubMessage.Outcome;
import dev.evenkeel.cluster.message.ScrubMessage.Report;
import dev.evenkeel.data.codec.KeyText;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.ScrubAccess;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares the replicas of a locally led partition with each other and with the archive, and
/// rebuilds those that are wrong. The leader only collects the digests: its own counts like any
/// other. Methods block.
record ReplicaCheck(ScrubContext context, ScrubClient client, Findings findings) {
  static final String ARCHIVED_COPY_GONE =
      "the archive no longer has a separate copy; keep a replica with '--from NODE', or restore an"
          + " earlier point in time";

  private static final Report NEW_SNAPSHOT =
      new Report(Outcome.REBUILDING, "a new snapshot is being archived", false);

  /// Occurs in the result of [#copies] if a replica equals the archive.
  private static final String EQUALS_ARCHIVE = " = archive";

  /// Each round narrows a difference to about a hundredth of the range.
  private static final int NARROWING_ROUNDS_MAX = 5;

  /// The digests of all members at one slot.
  ///
  /// @param state the leader's state at that slot
  /// @param entries the check of the leader's derived data at that slot
  private record Round(
      SortedMap<Long, Digest> digests, ReplicaState state, LocalEntryCheck entries) {
    List<Long> differingFrom(Digest digest) {
      return digests.keySet().stream().filter(node -> !Digests.areEqual(of(node), digest)).toList();
    }

    Digest of(long node) {
      return Objects.requireNonNull(digests.get(node));
    }

    /// Returns a member of the majority, or null if there is none.
    @Nullable Long majority() {
      return digests.keySet().stream()
          .filter(node -> 2 * differingFrom(of(node)).size() < digests.size())
          .findFirst()
          .orElse(null);
    }
  }

  /// Where two replicas first differ.
  private record Difference(KeyRange range, List<String> keys) {}

  /// See [ScrubMessage.GetDigest].
  static Digest digest(ScrubJob job, ScrubMessage.GetDigest request) throws IOException {
    try (ScrubAccess.Snapshot snapshot = job.snapshot(request.entry())) {
      return digest(
          job, snapshot, new KeyRange(request.from().array(), request.to().array()), (_, _) -> {});
    }
  }

  private static Digest digest(
      ScrubJob job, ScrubAccess.Snapshot snapshot, KeyRange range, ScrubJob.PairVisitor visitor)
      throws IOException {
    if (Digests.isAll(range) && !job.replica().scrub().beginCheck(snapshot.state().appliedSlot())) {
      throw new RebuildingException("one of its replicas is being rebuilt");
    }
    DigestBuilder digest = new DigestBuilder(snapshot.state(), range);
    for (Cursor part : snapshot.contents().parts()) {
      job.scan(
          part,
          (key, value) -> {
            digest.add(key, value);
            visitor.visit(key, value);
          });
    }
    return digest.build();
  }

  /// See [CheckReplicas].
  Report check(ScrubJob job, CheckReplicas request) throws IOException {
    if (job.replica().configuration().members().stream()
        .anyMatch(member -> member.kind() == Member.Kind.LOG)) {
      throw new RebuildingException("one of its members is being replaced");
    }
    Round round = round(job, DigestBuilder.ALL);
    boolean isRepairing = findings.isRepairing(job.partition());
    if (request.source() != CheckReplicas.MAJORITY) {
      // The finding names the request, so that a repeated check rejects the same choice again.
      String changed =
          "has copies that have changed since the last finding, so scrub rejected repair request "
              + context.store().request().read().number();
      if (isOutdated(job, round, request.source()) || shows(job, changed + " (")) {
        return reportOpen(job, round, reference(job, round), changed);
      }
    }
    @Nullable Long majority = round.majority();
    if (majority == null || !round.differingFrom(round.of(majority)).isEmpty()) {
      return repairReplicas(job, round, request.source());
    }
    @Nullable ArchiveCheck archive =
        request.withArchive() || isRepairing ? ArchiveCheck.of(context, job) : null;
    if (archive != null && !Digests.areEqual(archive.digest(round.state), round.of(majority))) {
      return repairArchiveDifference(archive, round, request.source());
    }
    if (archive != null && isRepairing && archive.replaceWrongSnapshots(round.state)) {
      return NEW_SNAPSHOT;
    }
    if (request.source() == CheckReplicas.ARCHIVE
        && (archive == null || findings.isOpen(ScrubFinding.Kind.ARCHIVE, job.partition()))) {
      // The difference is gone without a repair, as after a gap in the archived log.
      return Report.notCompared(ARCHIVED_COPY_GONE);
    }
    Outcome outcome =
        archive == null && round.digests.size() == 1 ? Outcome.SINGLE_COPY : Outcome.EQUAL;
    return new Report(outcome, "", archive != null).and(round.entries.finish(findings));
  }

  /// Has every member digest the range at a new digest entry.
  private Round round(ScrubJob job, KeyRange range) throws IOException {
    long self = job.node().self();
    List<Long> others =
        job.replica().configuration().members().stream()
            .map(Member::node)
            .filter(node -> node != self)
            .toList();
    for (long node : others) {
      if (!client.isReachable(node)) {
        throw new IOException(
            "its replica on node " + NodeIdentity.node(node) + " cannot be reached");
      }
    }
    long entry = client.newId();
    job.proposeDigest(entry);
    SortedMap<Long, Digest> digests = new ConcurrentSkipListMap<>();
    AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    ScrubJob own = job.branch(() -> failure.get() != null);
    ScrubMessage.GetDigest request =
        new ScrubMessage.GetDigest(entry, new Bytes(range.from()), new Bytes(range.to()));
    try (ScrubAccess.Snapshot snapshot = job.snapshot(entry)) {
      LocalEntryCheck entries = new LocalEntryCheck(job, snapshot, table(job.partition()));
      List<Parallel.Job> all = new ArrayList<>();
      all.add(() -> digests.put(self, digest(own, snapshot, range, entries::add)));
      others.forEach(node ->
          all.add(() ->
              digests.put(
                  node,
                  client.onMember(
                      node, job.partition().group(), request, Digest.class, own::isAbandoned))));
      Parallel.run(
          context.environment().tasks(),
          context.telemetry().bugs(),
          "scrub-digest",
          all.size(),
          all.stream().map(each -> recording(each, failure)).toList());
      @Nullable IOException first = failure.get();
      if (first != null) {
        throw first;
      }
      return new Round(digests, snapshot.state(), entries);
    }
  }

  /// Records the first failure, which ends the other jobs.
  private static Parallel.Job recording(
      Parallel.Job job, AtomicReference<@Nullable IOException> failure) {
    return () -> {
      try {
        job.run();
      } catch (IOException e) {
        failure.compareAndSet(null, e);
      }
    };
  }

  /// Returns the schema of a user table's partition, or null for any other partition.
  private @Nullable TableSchema table(Partition partition) throws IOException {
    @Nullable Table table = context.catalogue().owner(partition.table());
    if (table == null && !ReservedGroups.has(partition.table())) {
      throw new IOException("its leader does not know the table");
    }
    return table != null && table.id() == partition.table() ? table.schema() : null;
  }

  private Report repairReplicas(ScrubJob job, Round round, int source) throws IOException {
    @Nullable Long majority = round.majority();
    @Nullable Digest reference = reference(job, round);
    @Nullable Long right =
        source == CheckReplicas.MAJORITY
            ? majority
            : Long.valueOf(chosen(job, round, source, reference));
    if (right == null
        || (source == CheckReplicas.MAJORITY
            && reference != null
            && !Digests.areEqual(reference, round.of(right)))) {
      return reportOpen(
          job,
          round,
          reference,
          "has replicas that differ, and "
              + (majority == null ? "no majority" : "the majority differs from the archive"));
    }
    long self = job.node().self();
    // The leader goes last, because narrowing a difference needs its leadership.
    List<Long> wrong =
        round.differingFrom(round.of(right)).stream()
            .sorted(Comparator.comparing(node -> node == self))
            .toList();
    Difference difference = narrow(job, round, right, wrong.getFirst());
    // An earlier check may have found that the majority is wrong. The replicas themselves reject
    // this one if a later check has begun.
    if (source == CheckReplicas.MAJORITY && findings.awaitsChoice(job.partition())) {
      return new Report(Outcome.DIFFERENT, "", false);
    }
    ScrubMessage.Discard discard =
        new ScrubMessage.Discard(
            round.state.appliedSlot(),
            new Bytes(difference.range.from()),
            new Bytes(difference.range.to()));
    long verified = context.store().verified().cached().partitionsMillis();
    SuspectBackups suspects =
        new SuspectBackups(job.partition(), verified, numbersExcept(round, wrong));
    suspects.mark(context.backups());
    for (long node : wrong) {
      findings.report(
          ScrubFinding.Kind.REPLICA,
          ScrubFinding.State.REPAIRING,
          job.partition(),
          NodeIdentity.node(node),
          "had a wrong replica on node "
              + NodeIdentity.node(node)
              + " at slot "
              + round.state.appliedSlot()
              + ", which is rebuilt from the others; reads, backups and exports"
              + (verified == 0 ? "" : " since " + Instant.ofEpochSecond(verified / 1_000))
              + " may have its items",
          difference.keys);
    }
    Report report = discard(job, wrong, discard);
    // A backup may have begun in between.
    suspects.mark(context.backups());
    return report;
  }

  private Report discard(ScrubJob job, List<Long> wrong, ScrubMessage.Discard request)
      throws IOException {
    Runnable offerCopies =
        wrong.contains(job.node().self()) ? job.replica().scrub().withholdCopies() : () -> {};
    try {
      Report report = Report.EQUAL;
      for (long node : wrong) {
        report =
            client.onMember(node, job.partition().group(), request, Report.class, job::isAbandoned);
      }
      return report;
    } finally {
      offerCopies.run();
    }
  }

  private static Set<Integer> numbersExcept(Round round, List<Long> wrong) {
    return round.digests.keySet().stream()
        .filter(node -> !wrong.contains(node))
        .map(NodeIdentity::node)
        .collect(Collectors.toSet());
  }

  /// Whether the open finding shows other replicas as equal than are now. The replica that the
  /// operator has chosen may have been rebuilt from a wrong one.
  private boolean isOutdated(ScrubJob job, Round round, int source) {
    List<Integer> rebuilt = findings.rebuiltSinceOpen(job.partition());
    if (!rebuilt.isEmpty()) {
      // A repair changes the copies itself, but never the chosen one.
      return rebuilt.contains(source);
    }
    return findings
        .open(ScrubFinding.Kind.REPLICA, job.partition())
        .map(finding -> finding.message().replace(EQUALS_ARCHIVE, "").replace(", archive)", ")"))
        .filter(shown -> !shown.contains("(" + copies(round, null) + ")"))
        .isPresent();
  }

  /// Leaves the choice among the copies to the operator.
  private Report reportOpen(ScrubJob job, Round round, @Nullable Digest reference, String problem)
      throws IOException {
    @Nullable ArchiveCheck archive = reference == null ? null : ArchiveCheck.of(context, job);
    boolean isUnverified = archive != null && archive.startsUnverified(round.state);
    long first = round.digests.firstKey();
    List<Long> others = round.differingFrom(round.of(first));
    findings.report(
        ScrubFinding.Kind.REPLICA,
        ScrubFinding.State.OPEN,
        job.partition(),
        0,
        problem
            + " ("
            + copies(round, reference)
            + ")"
            + (isUnverified
                ? "; the archive starts from a recent snapshot of one replica, and may share its fault"
                : "")
            + advice(job),
        others.isEmpty() ? List.of() : narrow(job, round, first, others.getFirst()).keys);
    return new Report(Outcome.DIFFERENT, "", reference != null);
  }

  /// Returns null if the archive has no opinion. A wrong replica must not keep serving just because
  /// the archive is unavailable.
  private @Nullable Digest reference(ScrubJob job, Round round) {
    @Nullable ArchiveCheck archive = ArchiveCheck.of(context, job);
    try {
      return archive == null ? null : archive.digest(round.state);
    } catch (IOException _) {
      return null;
    }
  }

  /// Returns the member whose copy the operator has chosen. If that is the archive's and no member
  /// has it, any member is returned, and a later check repairs all replicas from the archive.
  private long chosen(ScrubJob job, Round round, int source, @Nullable Digest reference)
      throws IOException {
    Stream<Long> members = round.digests.keySet().stream();
    if (source != CheckReplicas.ARCHIVE) {
      return members
          .filter(node -> NodeIdentity.node(node) == source)
          .findFirst()
          .orElseThrow(() -> new IOException("node " + source + " has no replica of it"));
    }
    if (reference == null) {
      throw new IOException("it cannot be rebuilt from the archive");
    }
    Optional<Long> equal =
        members.filter(node -> Digests.areEqual(reference, round.of(node))).findFirst();
    String copies = "(" + copies(round, reference) + ")";
    if ((equal.isPresent() || shows(job, EQUALS_ARCHIVE)) && !shows(job, copies)) {
      // The operator was shown other copies. The archive may since have restarted from a snapshot
      // of a wrong replica.
      throw new IOException(ARCHIVED_COPY_GONE);
    }
    return equal.orElse(round.digests.firstKey());
  }

  /// Whether the partition's open finding about its replicas contains the text.
  private boolean shows(ScrubJob job, String text) {
    return findings
        .open(ScrubFinding.Kind.REPLICA, job.partition())
        .filter(finding -> finding.message().contains(text))
        .isPresent();
  }

  /// Describes which copies are equal, as in "node 1 = archive, node 2, node 3".
  private static String copies(Round round, @Nullable Digest reference) {
    Map<ScrubMessage.Leaf, List<String>> equal = new LinkedHashMap<>();
    BiConsumer<String, Digest> add =
        (name, digest) ->
            equal.computeIfAbsent(digest.leaves().getLast(), _ -> new ArrayList<>()).add(name);
    round.digests.forEach((node, digest) -> add.accept("node " + NodeIdentity.node(node), digest));
    if (reference != null) {
      add.accept("archive", reference);
    }
    return equal.values().stream()
        .map(names -> String.join(" = ", names))
        .collect(Collectors.joining(", "));
  }

  private static String advice(ScrubJob job) {
    return "; nothing was changed: choose the right copy with 'evenkeel scrub repair "
        + job.partition().group()
        + " --from NODE' or '--from archive'";
  }

  /// Narrows the first difference between two members down to its keys. Each round is at a later
  /// slot, so a write may end the search early.
  private Difference narrow(ScrubJob job, Round first, long one, long other) throws IOException {
    KeyRange range = DigestBuilder.ALL;
    Round round = first;
    for (int rounds = 1; ; rounds++) {
      @Nullable List<Bytes> keys = Digests.differentKeys(round.of(one), round.of(other));
      if (keys != null) {
        return new Difference(range, keys.stream().map(key -> KeyText.of(key.array())).toList());
      }
      range = Digests.firstDifference(round.of(one), round.of(other), range);
      // A digest of everything narrows nothing, and would count as a later check.
      boolean isLast = rounds == NARROWING_ROUNDS_MAX || Digests.isAll(range);
      if (!isLast) {
        round = round(job, range);
      }
      if (!round.digests.keySet().equals(first.digests.keySet())) {
        throw new IOException("its members have changed");
      }
      if (isLast || Digests.areEqual(round.of(one), round.of(other))) {
        return new Difference(
            range, List.of("from " + KeyText.of(range.from()), "to " + KeyText.of(range.to())));
      }
    }
  }

  /// Handles replicas that are equal to each other but not to the archive.
  private Report repairArchiveDifference(ArchiveCheck archive, Round round, int source)
      throws IOException {
    if (source == CheckReplicas.ARCHIVE) {
      if (shows(archive.job(), EQUALS_ARCHIVE)) {
        // The replicas were rebuilt from one that equalled the archive, so the archive has changed.
        return Report.notCompared(ARCHIVED_COPY_GONE);
      }
      long verified = context.store().verified().cached().archiveMillis();
      SuspectBackups suspects = new SuspectBackups(archive.job().partition(), verified, Set.of());
      suspects.mark(context.backups());
      archive.repair(client.newId());
      suspects.mark(context.backups());
      findings.markRepairing(ScrubFinding.Kind.ARCHIVE, archive.job().partition());
      return Report.notCompared("it has just been repaired from the archive");
    }
    if (source != CheckReplicas.MAJORITY) {
      chosen(archive.job(), round, source, null);
      archive.references().restartFrom(round.state);
      return NEW_SNAPSHOT;
    }
    List<String> keys = new ArrayList<>();
    archive.forEachDifference(
        client.newId(),
        (key, _, _) -> {
          if (keys.size() < Findings.KEYS_MAX) {
            keys.add(KeyText.of(key));
          }
        });
    archive.references().onDifference();
    findings.report(
        ScrubFinding.Kind.ARCHIVE,
        ScrubFinding.State.OPEN,
        archive.job().partition(),
        0,
        "differs from the archive on all its replicas" + advice(archive.job()),
        keys);
    return new Report(Outcome.DIFFERENT, "", true);
  }
}
