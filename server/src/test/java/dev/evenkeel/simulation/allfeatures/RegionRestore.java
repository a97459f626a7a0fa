package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.data.admin.RestoreReport;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.guarantees.Dataset;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.tools.client.Credentials;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Loses a cluster, and restores it from its archive into a new one.
final class RegionRestore {

  /// How far a working archive may be behind, in µs.
  static final long LAG_MAX = 10_000_000;

  /// How long the archive keeps the catalogue's history, in µs.
  private static final long CATALOGUE_HISTORY = 86_400_000_000L;

  private final Cluster lost;
  private final Deployment all;

  /// Whether the archive is encrypted, and the cluster version lets it keep the secrets.
  private boolean wasEscrowed;

  /// When the cluster began to stop.
  private long stoppedAt;

  RegionRestore(Cluster lost) {
    this.lost = lost;
    this.all = lost.deployment;
  }

  void run() {
    // A table that was deleted by mistake is one reason to go back in time.
    boolean isMistake = all.random.nextInt(3) == 0;
    long beforeMistake = all.now() - all.random.nextLong(2 * RegionClock.TOLERANCE);
    if (isMistake) {
      lost.recreateTable();
    }
    wasEscrowed = lost.bucket.keys().of(0).current().active() != null;
    lost.resources.change();
    all.sleepUpTo(5 * SECOND);
    String timeline = Calls.member(lost.calls.ok("DescribeArchive", "{}"), "timeline");
    Period end = stop();
    new ReplicaChanges(lost).removeLost();
    long advanced = all.advancedMicros();
    Cluster restored =
        Cluster.start(
            all, lost.name(), all.random.nextBoolean() ? 1 : 3, lost.bucket, Feature.NEWEST);
    all.clusters.set(all.clusters.indexOf(lost), restored);
    if (all.advancedMicros() != advanced) {
      restored.advanceClock(all.advancedMicros());
    }

    long at =
        isMistake ? beforeMistake : all.random.nextLong(all.any(lost.everUsed).since, end.to());
    @Nullable Long seconds =
        isMistake || all.random.nextInt(3) == 0 ? lost.clock.shownAt(at) / 1_000_000 : null;
    ClientResponse preview = preview(restored, timeline, seconds);
    if (seconds != null && hasFailed(!preview.isOk(), isDoubtful(at, end), preview)) {
      seconds = null;
      preview = preview(restored, timeline, null);
    }
    boolean isRestored = !hasFailed(!preview.isOk(), end.from() == 0, preview);
    String request = request(timeline, seconds, false);
    if (isRestored) {
      String summary = Calls.member(preview, "message");
      restored.calls.ok("RestoreRegion", request);
      checkTables(
          restored, preview, seconds, end, seconds == null ? end.from() == 0 : isDoubtful(at, end));
      if (end.from() > lost.settings.changedAt) {
        lost.settings.checkNamedIn(summary);
      }
      Map<String, String> resources = restored.resources.list();
      lost.resources.view.checkCopy(resources, end);
      restored.resources.view = lost.resources.view.fork(resources, restored.clock);
      restored.resources.keys.putAll(lost.resources.keys);
      checkKeys(restored, request, end);
    }
    resumeService(restored, isRestored ? request : null);
  }

  /// Whether the archive may be unable to restore the state at a time of the clients.
  private boolean isDoubtful(long at, Period end) {
    long shown = lost.clock.shownAt(at);
    return at > end.from() - LAG_MAX
        || at < lost.everUsed.getFirst().since + LAG_MAX
        || lost.clock.isAmbiguous(shown)
        || lost.clock.hasStepIn(new Period(at - LAG_MAX, at + LAG_MAX))
        || lost.clock.shownAt(all.now()) - shown > CATALOGUE_HISTORY;
  }

  /// Counts a restore, and returns whether it has failed.
  private boolean hasFailed(boolean isFailure, boolean mayFail, ClientResponse evidence) {
    Guarantee.HONEST.require(!isFailure || mayFail, "cannot restore", lost.name(), evidence);
    return all.exemptIf(
        isFailure,
        Exemption.FAILED_REGION_RESTORE,
        "the tables of " + lost.name(),
        all.since(stoppedAt));
  }

  /// Each key of a restored user must work or be named, and an encrypted archive loses none.
  private void checkKeys(Cluster restored, String request, Period end) {
    ZonedNode node = restored.storageNodes().getFirst();
    ClientResponse response = restored.calls.once(node, "RestoreRegion", request);
    if (response.isOk()) {
      String summary = Calls.member(response, "message");
      all.note(summary);
      for (String key : restored.resources.listKeys()) {
        boolean works = restored.resources.isKnown(node, new Credentials(key, "", null));
        Guarantee.HONEST.require(works != summary.contains(key), key, "works:", works, summary);
        Guarantee.EXACT.require(works || !wasEscrowed || end.from() == 0, "lost key", key, summary);
      }
    }
  }

  /// Returns the period in which the archived log must end.
  private Period stop() {
    long start = all.now();
    stoppedAt = start;
    boolean isGraceful = all.random.nextBoolean();
    if (isGraceful) {
      lost.calls.stopRegion();
    }
    lost.region.nodes().forEach(ZonedNode::stop);
    lost.tables.values().forEach(CheckedTable::pause);
    all.note("stopped, gracefully: " + isGraceful);
    boolean wasCalm = all.couldArchiveSince(lost, start - LAG_MAX);
    all.exemptIf(
        !wasCalm, Exemption.ARCHIVE_BEHIND, "the tables of " + lost.name(), all.since(start));
    return all.since(!wasCalm ? 0 : isGraceful ? start : Math.max(0, start - LAG_MAX));
  }

  private static String request(String timeline, @Nullable Long seconds, boolean isDryRun) {
    return "{'Region':'%s','DryRun':%s%s}"
        .formatted(timeline, isDryRun, seconds == null ? "" : ",'At':" + seconds);
  }

  private ClientResponse preview(Cluster restored, String timeline, @Nullable Long seconds) {
    ClientResponse response =
        restored.calls.until(
            "RestoreRegion",
            request(timeline, seconds, true),
            each ->
                each.isOk()
                    || (each.error().equals("ValidationException")
                        && !each.body().contains("archive cannot be used")));
    all.note(request(timeline, seconds, true) + ": " + Calls.member(response, "message"));
    return response;
  }

  /// Returns the period that the restored tables stand for.
  private Period period(RestoreReport report, @Nullable Long seconds, Period end) {
    @Nullable Long reported = report.time();
    if (seconds == null) {
      long since = reported == null ? 0 : lost.completeBefore(reported * 1_000_000, lost.name());
      return new Period(Math.max(since, end.from()), end.to());
    }
    Guarantee.EXACT.require(seconds.equals(reported), "asked for", seconds, report);
    Period period = lost.clock.when(seconds * 1_000_000, all.now());
    long from = Math.min(period.from(), lost.firstClockStep - RegionClock.TOLERANCE);
    Period wider = new Period(from, period.to());
    return all.exemptIf(
            report.mayMissWrites() && from < period.from(),
            Exemption.LOSS_AFTER_CLOCK_STEP,
            lost.name(),
            wider)
        ? wider
        : period;
  }

  /// @param maySkip whether the archive may be unable to restore a table
  private void checkTables(
      Cluster restored,
      ClientResponse preview,
      @Nullable Long seconds,
      Period end,
      boolean maySkip) {
    RestoreReport report = preview.as(RestoreReport.class);
    Period period = period(report, seconds, end);
    for (String name : lost.tables.keySet()) {
      @Nullable CheckedTable source = lost.tableDuring(name, period);
      if (!restored.awaitCreated(name)) {
        Guarantee.EXACT.require(!report.tables().contains(name), name, "is missing:", preview);
        if (source != null) {
          hasFailed(true, maySkip && report.skipped().containsKey(name), preview);
        }
      } else if (source == null) {
        lost.checkRestored(name, restored.items(name), period, restored.clock);
      } else {
        Map<String, String> items = restored.items(name);
        source.view.checkRestored(items, period, restored.clock, all.now());
        Guarantee.EXACT.require(
            source.scaledSince > period.from() || new CapacityChanges(restored).hasAutoScaling(),
            name,
            "has lost its auto scaling");
        lost.destinations.checkRestored(source, period, restored);
        if (name.equals(Site.TABLE)) {
          Guarantee.EXACT.require(
              seconds != null || end.from() == 0 || preview.body().contains("become regional"),
              "no notice:",
              preview);
        } else {
          restored.use(name, source.view.fork(items, restored.clock)).enableRecovery();
        }
      }
    }
  }

  /// Deletes some of what was restored, repeats the restore, and makes the region a replica again.
  private void resumeService(Cluster restored, @Nullable String request) {
    for (String name : List.of(Cluster.ORDERS, Cluster.PLAIN)) {
      if (!restored.tables.containsKey(name)) {
        restored.calls.delete(name);
        restored.create(name, new Dataset());
      }
    }
    restored.calls.delete(Site.TABLE);
    restored.resources.change();
    if (request != null) {
      restored.calls.ok("RestoreRegion", request);
      Guarantee.DELETED.require(!restored.awaitCreated(Site.TABLE), "a deleted table is back");
      restored.resources.check();
    }
    all.others(restored).forEach(other -> restored.site.pairWith(other.site));
    new ReplicaChanges(restored).add();
  }
}
