package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One round of a global table's management in this region. It exchanges reports with the peers,
/// raises the floor, and takes the next step of a change. Blocks.
final class SyncRound {
  private static final int PROBLEM_CHARS_MAX = 300;

  private final RegionContext region;
  private final Exchanges exchanges;
  private final StatusStore statuses;
  private final Duration verifyInterval;
  private final ReplicaScaling scaling;

  /// The table, and its state as a replica, that the round is based on. Every write is conditional
  /// on them.
  private final Table table;

  private final GlobalTable global;
  private final GlobalDefinition definition;

  private List<Exchanges.Result> results = List.of();

  SyncRound(
      RegionContext region,
      Exchanges exchanges,
      StatusStore statuses,
      ReplicaScaling scaling,
      Duration verifyInterval,
      Table table) {
    this.region = region;
    this.exchanges = exchanges;
    this.statuses = statuses;
    this.scaling = scaling;
    this.verifyInterval = verifyInterval;
    this.table = table;
    this.global = Objects.requireNonNull(table.derivedState().global());
    this.definition = global.definition();
  }

  /// @return whether a change or a verification is in progress
  boolean run() throws IOException, InterruptedException {
    boolean needsSettings =
        global.applied() < definition.generation() && global.phase() != GlobalTable.Phase.FILLING;
    if (needsSettings && global.isMember() && table.status() == Table.Status.ACTIVE) {
      region.catalogue().replace(table, new ReplicaSettings(region).apply(table, global));
      return true;
    }
    results = exchanges.withAll(table, global);
    if (isLastCopy()) {
      replace(global.with(GlobalTable.Phase.ACTIVE));
      return true;
    }
    if (hasLeft()) {
      leave();
      return true;
    }
    if (!global.isMember() || table.status() == Table.Status.CREATING) {
      return global.phase() != GlobalTable.Phase.ACTIVE;
    }
    if (!global.isRegional() && statuses.read(table).report().isOutdated()) {
      // Data from cluster version 3 records an unfinished refill only in the report.
      replace(global.outdated());
      return true;
    }
    ReplicaStatus status = global.isRegional() ? statuses.read(table) : survey();
    if (results.stream().noneMatch(Exchanges.Result::isOutdated)) {
      advance(status.report());
    }
    return !global.isSettled() || !status.hasVerified(status.verification());
  }

  /// Whether the replica has left, but the regions that had its items may have lost them since. It
  /// then stays as a removed replica.
  private boolean isLastCopy() {
    return global.phase() == GlobalTable.Phase.DRAINED
        && !global.isMember()
        && results.stream().anyMatch(Exchanges.Result::isOutdated)
        && results.stream().allMatch(result -> result.isOutdated() || result.isAbsent());
  }

  /// Whether the replica has no data of its own, and no other region needs it any more.
  private boolean hasLeft() {
    if (global.phase() != GlobalTable.Phase.FILLING
        && global.phase() != GlobalTable.Phase.DRAINED) {
      return false;
    }
    return !global.isRegional()
        && results.stream()
            .allMatch(result ->
                result.isAbsent()
                    || (!global.isMember()
                        && result.response() instanceof PeerMessage.State state
                        && state.global().definition().generation() >= definition.generation()));
  }

  private void leave() {
    boolean isKept =
        global.phase() == GlobalTable.Phase.DRAINED
            && global.self().departure() == GlobalDefinition.Departure.DISASSOCIATE;
    if (table.status() == Table.Status.ACTIVE) {
      region
          .catalogue()
          .replace(table, isKept ? table.withGlobal(null) : table.with(Table.Status.DELETING));
    }
  }

  // Reports and the floor.

  private ReplicaStatus survey() {
    ReplicaStatus before = statuses.read(table);
    List<RegionReport> reports = new ArrayList<>(List.of(before.report()));
    results.forEach(result -> reports.add(contact(before, result, before.report()).report()));
    long verification = nextVerification(before, reports);
    // A region that has not responded may be the only witness that this one was put back.
    boolean isWitnessed = results.stream().allMatch(result -> result.problem().isEmpty());
    long floor = isWitnessed ? floor(reports) : ReplicationState.NO_FLOOR;
    boolean mayPass = mayPass(reports);
    RegionReport report = before.report();
    String problem = "";
    try {
      report =
          new PartitionSurvey(
                  region,
                  global,
                  group ->
                      new Request.Synchronize(
                          group,
                          definition.id(),
                          definition.membership(),
                          floor,
                          mayPass,
                          verification))
              .run(table.schema().partitioning());
    } catch (IOException e) {
      problem = shortened(String.valueOf(e.getMessage()));
    }
    if (!isWitnessed) {
      RegionReport last = before.report();
      report =
          report.confirmingAtMost(
              last.membership() == report.membership()
                  ? last.confirmedMicros()
                  : ReplicationState.NO_FLOOR);
    }
    return store(before, report, problem, verification);
  }

  /// Returns the floor that the reports of all regions allow. A new replica must not start below
  /// the floor of another, which would drop its writes.
  private long floor(List<RegionReport> reports) {
    if (!reports.stream().allMatch(report -> report.confirms(definition.membership()))) {
      return ReplicationState.NO_FLOOR;
    }
    return Math.max(
        reports.stream().mapToLong(RegionReport::confirmedMicros).min().orElseThrow(),
        reports.stream().mapToLong(RegionReport::highestFloor).max().orElseThrow());
  }

  /// Passes start once every partition of every region sends its new writes to all replicas. The
  /// coordinator's go first, so that those of the other regions mostly exchange digests.
  private boolean mayPass(List<RegionReport> reports) {
    return definition.replicas().stream().allMatch(GlobalDefinition.Replica::isCreated)
        && reports.stream().allMatch(report -> report.membership() == definition.membership())
        && (global.isCoordinator() || reports.get(1).confirms(definition.membership()));
  }

  private long nextVerification(ReplicaStatus before, List<RegionReport> reports) {
    long latest =
        Math.max(
            before.verification(),
            reports.stream().mapToLong(RegionReport::verification).max().orElseThrow());
    boolean isDue =
        global.isSettled()
            && latest == before.verification()
            && before.hasVerified(latest)
            && Math.abs(region.time().wallMillis() - before.startedMillis())
                >= verifyInterval.toMillis();
    return isDue ? latest + 1 : latest;
  }

  /// Stores nothing if a concurrent round has stored a report, so that reports never go back.
  private ReplicaStatus store(
      ReplicaStatus seen, RegionReport report, String problem, long verification) {
    long now = region.time().wallMillis();
    return statuses.update(
        table,
        stored -> {
          if (!stored.report().equals(seen.report())) {
            return stored;
          }
          ReplicaStatus before = stored.verifying(verification, now);
          long started =
              before.report().membership() == report.membership() ? before.startedMillis() : now;
          return new ReplicaStatus(
              table.id(),
              definition.id(),
              now,
              report,
              problem,
              before.verification(),
              started,
              results.stream().map(result -> contact(before, result, report)).toList());
        });
  }

  private ReplicaStatus.Contact contact(
      ReplicaStatus status, Exchanges.Result result, RegionReport own) {
    int peer = result.peer().number();
    ReplicaStatus.Contact known = status.contact(peer);
    RegionReport.@Nullable Link link = own.link(peer);
    boolean isVerified =
        link != null
            && link.passed() == RegionReport.COMPLETE
            && own.verification() >= status.verification()
            && own.membership() == status.report().membership();
    long verified = isVerified ? status.startedMillis() : known.verifiedMillis();
    return result.response() instanceof PeerMessage.State state
        ? new ReplicaStatus.Contact(
            peer,
            state.report(),
            region.time().wallMillis(),
            result.problem(),
            TimeUnit.MICROSECONDS.toMillis(result.clockAheadMicros()),
            verified)
        : new ReplicaStatus.Contact(
            peer,
            known.report(),
            known.contactMillis(),
            shortened(result.problem()),
            known.clockAheadMillis(),
            verified);
  }

  private static String shortened(String problem) {
    return problem.substring(0, Math.min(problem.length(), PROBLEM_CHARS_MAX));
  }

  // Changes.

  private void advance(RegionReport report) throws IOException, InterruptedException {
    PeerMessage.State own = exchanges.state(table, report);
    boolean isCurrent = report.membership() == definition.membership();
    @Nullable GlobalDefinition next = global.isCoordinator() ? nextDefinition() : null;
    if (next != null) {
      replace(global.with(next));
    } else if (global.phase() == GlobalTable.Phase.FILLING
        && own.isIdle()
        && isCurrent
        && report.lowestFloor() >= 0) {
      region
          .catalogue()
          .replace(
              table,
              new ReplicaSettings(region).apply(table, global.with(GlobalTable.Phase.INDEXING)));
    } else if (global.phase() == GlobalTable.Phase.INDEXING
        && own.isIdle()
        && table.derivedState().globalIndexes().stream().allMatch(TableIndex::serves)) {
      scaling.copyFromPeer(table, global);
      activate();
    } else if (global.phase() == GlobalTable.Phase.ACTIVE
        && global.self().isLeaving()
        && isCurrent
        && report.isDrained()) {
      replace(global.with(GlobalTable.Phase.DRAINED));
    } else if (!global.isSettled()
        && hasSettled(own)
        && results.stream().allMatch(result -> hasSettled(result.state()))) {
      replace(global.withSettled(definition.generation()));
    }
  }

  /// A replica that has rejoined keeps its point-in-time recovery, but was incomplete until now.
  private void activate() {
    Table active = table.withGlobal(global.with(GlobalTable.Phase.ACTIVE));
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long now = region.time().wallMillis();
    region
        .catalogue()
        .replace(
            table,
            recovery == null
                ? active
                : active.withSettings(
                    it -> it.withRecovery(new TableSettings.Recovery(recovery.days(), now))));
  }

  /// Returns the generation that continues a change of the replicas, or null if none is due.
  private @Nullable GlobalDefinition nextDefinition() {
    if (global.phase() == GlobalTable.Phase.DRAINED) {
      return definition.without(global.self());
    }
    for (Exchanges.Result result : results) {
      GlobalDefinition.Replica peer = result.peer();
      PeerMessage.@Nullable State state = result.state();
      if (!peer.isCreated() && state != null) {
        return definition.created(peer, state.global().self().table());
      }
      boolean isDrained =
          peer.isLeaving()
              && state != null
              && state.global().phase() == GlobalTable.Phase.DRAINED
              && state.global().definition().generation() == definition.generation();
      if (isDrained
          || (!peer.isCreated()
              && result.response() instanceof PeerMessage.Absent(boolean isNameTaken)
              && isNameTaken)) {
        return definition.without(peer);
      }
    }
    return null;
  }

  private boolean hasSettled(PeerMessage.@Nullable State state) {
    return state != null
        && state.isIdle()
        && state.global().phase() == GlobalTable.Phase.ACTIVE
        && !state.global().self().isLeaving()
        && state.global().applied() == definition.generation()
        && (global.isRegional() || state.report().confirms(definition.membership()));
  }

  private void replace(GlobalTable next) {
    region.catalogue().replace(table, table.withGlobal(next));
  }
}
