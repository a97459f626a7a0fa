package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loses a cluster, and restores it from its archive into a new one.
final class RegionRestore {

  static final Pattern AS_OF = Pattern.compile("as of [^:;]*?(\\d{4}-\\S+Z)");

  /// How far a working archive may be behind, in µs.
  static final long LAG_MAX = 10_000_000;

  private final Cluster lost;
  private final Deployment all;

  /// Whether the archive is encrypted, and the cluster version lets it keep the secrets.
  private boolean wasEscrowed;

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
      restored.setClock(all.advancedMicros());
    }

    long at =
        isMistake ? beforeMistake : all.random.nextLong(all.any(lost.everUsed).since, end.to());
    @Nullable Long seconds =
        isMistake || all.random.nextInt(3) == 0 ? lost.clock.shownAt(at) / 1_000_000 : null;
    String summary = preview(restored, timeline, seconds);
    if (summary.isEmpty() && seconds != null) {
      Guarantee.HONEST.require(
          lost.hadClockStep()
              || at > end.from() - LAG_MAX
              || at < lost.everUsed.getFirst().since + LAG_MAX,
          "cannot restore",
          lost.name(),
          "to",
          seconds);
      seconds = null;
      summary = preview(restored, timeline, null);
    }
    Guarantee.HONEST.require(!summary.isEmpty() || end.from() == 0, "cannot restore", lost.name());
    String request = request(timeline, seconds, false);
    if (!summary.isEmpty()) {
      restored.calls.ok("RestoreRegion", request);
      checkTables(restored, summary, seconds, end);
      if (end.from() > lost.settings.changedAt) {
        lost.settings.checkNamedIn(summary);
      }
      Map<String, String> resources = restored.resources.list();
      lost.resources.view.checkCopy(resources, end);
      restored.resources.view = lost.resources.view.fork(resources, restored.clock);
      restored.resources.keys.putAll(lost.resources.keys);
      checkKeys(restored, request, end);
    }
    resumeService(restored, summary.isEmpty() ? null : request);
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
    boolean isGraceful = all.random.nextBoolean();
    if (isGraceful) {
      lost.calls.stopRegion();
    }
    lost.region.nodes().forEach(ZonedNode::stop);
    lost.tables.values().forEach(CheckedTable::pause);
    all.note("stopped, gracefully: " + isGraceful);
    boolean wasCalm = all.couldArchiveSince(lost, start - LAG_MAX);
    return all.since(!wasCalm ? 0 : isGraceful ? start : Math.max(0, start - LAG_MAX));
  }

  private static String request(String timeline, @Nullable Long seconds, boolean isDryRun) {
    return "{'Region':'%s','DryRun':%s%s}"
        .formatted(timeline, isDryRun, seconds == null ? "" : ",'At':" + seconds);
  }

  /// Returns what the operator is told, or nothing if the restore is rejected.
  private String preview(Cluster restored, String timeline, @Nullable Long seconds) {
    ClientResponse response =
        restored.calls.until(
            "RestoreRegion",
            request(timeline, seconds, true),
            each ->
                each.isOk()
                    || (each.error().equals("ValidationException")
                        && !each.body().contains("archive cannot be used")));
    all.note(request(timeline, seconds, true) + ": " + Calls.member(response, "message"));
    return response.isOk() ? Calls.member(response, "message") : "";
  }

  private void checkTables(Cluster restored, String summary, @Nullable Long seconds, Period end) {
    Optional<Long> reported =
        AS_OF
            .matcher(summary)
            .results()
            .findFirst()
            .map(time -> Instant.parse(time.group(1)).getEpochSecond());
    Period period = end;
    if (seconds != null) {
      Guarantee.EXACT.require(reported.equals(Optional.of(seconds)), "asked for", seconds, summary);
      period = lost.clock.when(seconds * 1_000_000, all.now());
      if (lost.hadClockStep() && summary.contains("writes before that time may be missing")) {
        period =
            new Period(
                Math.min(period.from(), lost.firstClockStep - RegionClock.TOLERANCE), period.to());
      }
    } else if (reported.isPresent() && !lost.hadClockStep()) {
      long since = lost.clock.when(reported.get() * 1_000_000, all.now()).from();
      period = new Period(Math.max(since, end.from()), end.to());
    }
    for (String name : lost.tables.keySet()) {
      @Nullable CheckedTable source = lost.tableDuring(name, period);
      if (!restored.awaitCreated(name)) {
        Guarantee.EXACT.require(
            source == null || summary.matches(".*skipped: .*" + name + " \\(.*"),
            name,
            "is missing:",
            summary);
      } else if (source == null) {
        checkAnyNamesake(restored, name, period);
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
              seconds != null || end.from() == 0 || summary.contains("become regional"),
              "no notice:",
              summary);
        } else {
          restored.use(name, source.view.fork(items, restored.clock)).enableRecovery();
        }
      }
    }
  }

  /// Checks a table whose name did not belong to a single table throughout the period. It must
  /// equal one of those that had the name then.
  private void checkAnyNamesake(Cluster restored, String name, Period period) {
    Map<String, String> items = restored.items(name);
    List<Guarantee.Violation> differences = new ArrayList<>();
    List<CheckedTable> namesakes =
        Stream.concat(lost.abandoned.stream(), lost.everUsed.stream())
            .filter(each -> each.name.equals(name))
            .toList();
    for (CheckedTable table : namesakes.reversed()) {
      try {
        long from = table.since < period.from() ? period.from() : 0;
        table.view.checkRestored(items, new Period(from, period.to()), restored.clock, all.now());
        return;
      } catch (Guarantee.Violation e) {
        differences.add(e);
      }
      if (table.since < period.from()) {
        break;
      }
    }
    throw Guarantee.EXACT.violation(name, "equals no table of that name:", differences);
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
