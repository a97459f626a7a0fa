package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.admin.RestoreReport;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Copies a running cluster's archive, damages the copy, and restores from it with both commands.
/// Each table must be exact, or the operator must be told what is missing. A damaged snapshot that
/// has a predecessor must cost nothing.
final class DamagedArchive {
  private static final Pattern NAMES_DAMAGE =
      Pattern.compile("is missing|is damaged|does not match");

  private final Cluster cluster;
  private final Deployment all;
  private final Cluster.ArchiveBucket copy;

  DamagedArchive(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.copy = Cluster.ArchiveBucket.create(all.simulator, cluster.bucket.keys());
  }

  void run() {
    long start = all.now();
    List<String> earlier = cluster.bucket.store().names("");
    for (int i = 0; i < 2; i++) {
      cluster.admin.request("SnapshotArchive", "snapshotsUpTo");
      all.sleepUpTo(4 * Calls.SECOND);
    }
    String timeline = Calls.member(cluster.calls.ok("DescribeArchive", "{}"), "timeline");
    ObservedObjects source = new ObservedObjects();
    source.objects =
        all.random.nextBoolean()
            ? cluster.bucket.store().objects
            : Objects.requireNonNull(cluster.bucket.store().replica);
    source.copyTo(copy.store().objects);
    long copiedAt = all.now();

    List<String> names = copy.store().names("regions/" + timeline + "/");
    List<String> recent = new ArrayList<>(names);
    recent.removeAll(new HashSet<>(earlier));
    boolean isHarmless = all.random.nextBoolean();
    (isHarmless
            ? replaceableObjects(recent)
            : someObjects(all.random.nextBoolean() ? names : recent))
        .forEach(this::damage);
    boolean mustRestore =
        isHarmless
            && all.couldArchiveSince(cluster, start - RegionRestore.LAG_MAX)
            && recent.stream().noneMatch(name -> name.contains("/gaps/"));

    restoreTable(timeline, copiedAt, mustRestore);
    restoreRegion(timeline, copiedAt, mustRestore);
  }

  /// Returns an object of each group's latest snapshot, if that is not its only recent one.
  private List<String> replaceableObjects(List<String> recent) {
    SortedMap<String, List<String>> byGroup = new TreeMap<>();
    for (String name : recent) {
      if (name.contains("/snapshots/")) {
        byGroup.computeIfAbsent(name.replaceAll("[^/]+$", ""), _ -> new ArrayList<>()).add(name);
      }
    }
    return byGroup.values().stream()
        .filter(manifests -> manifests.size() > 1)
        .map(manifests -> manifests.getLast().replace("/snapshots/", "/pairs/") + "/000000")
        .filter(recent::contains)
        .toList();
  }

  private List<String> someObjects(List<String> names) {
    List<String> data =
        names.stream().filter(name -> name.matches(".*/(snapshots|pairs|log|journal)/.*")).toList();
    double share = all.any(List.of(0.01, 0.03, 0.15));
    return data.stream().filter(_ -> all.random.nextDouble() < share).toList();
  }

  private void damage(String name) {
    boolean removes = all.random.nextBoolean();
    all.note((removes ? "removing " : "damaging ") + name);
    if (removes) {
      copy.store().objects.delete(List.of(name));
    } else {
      copy.store().flip(name);
    }
  }

  private void restoreTable(String timeline, long copiedAt, boolean mustRestore) {
    ForeignRestore restore = new ForeignRestore(cluster);
    ClientResponse response = restore.from(copy.link(), timeline);
    String failure = response == null ? "" : response.body();
    // This command stays behind the end of the log and before any gap, where a table may not exist.
    boolean isTooNew =
        failure.matches(".*(has no table|did not exist).*")
            && (restore.table().since > copiedAt - RegionRestore.LAG_MAX
                || cluster.hadTroubleSince(restore.table().since));
    if (isTooNew || (failure.contains("clock") && cluster.hadClockStep())) {
      all.exemptIf(
          true, Exemption.FAILED_DAMAGED_RESTORE, restore.table().view, all.since(copiedAt));
    } else {
      require(response == null, mustRestore, restore.table().name, failure);
    }
  }

  private void require(boolean isRestored, boolean mustRestore, String table, String message) {
    Guarantee.JOBS_END.require(isRestored || !mustRestore, "intact data is not restored:", message);
    Guarantee.HONEST.require(
        isRestored || NAMES_DAMAGE.matcher(message).find(), "the damage is not named:", message);
    all.exemptIf(
        !isRestored,
        Exemption.FAILED_DAMAGED_RESTORE,
        table,
        all.since(cluster.table(table).since));
  }

  private void check(Cluster drill, String name, RestoreReport report, long copiedAt) {
    @Nullable Long time = report.time();
    Period period =
        new Period(time == null ? 0 : cluster.completeBefore(time * 1_000_000, name), copiedAt);
    @Nullable CheckedTable source = cluster.tableDuring(name, period);
    if (!drill.awaitCreated(name)) {
      Guarantee.EXACT.require(source == null, name, "is left out without a reason");
    } else if (!all.exemptIf(
        report.mayHavePartialTransactions(), Exemption.PARTIAL_TRANSACTIONS, name, period)) {
      cluster.checkRestored(name, drill.items(name), period, drill.clock);
    } else if (source != null) {
      source.view.checkWritten(drill.items(name));
    }
  }

  private void restoreRegion(String timeline, long copiedAt, boolean mustRestore) {
    ZonedRegion region = ZonedRegion.growing(cluster.name(), all.simulator, 1, all.logOptions);
    Cluster drill = new Cluster(all, region, copy, false);
    drill.calls.startRegion();
    ClientResponse response =
        drill.calls.until(
            "RestoreRegion",
            "{'Region':'%s'}".formatted(timeline),
            each ->
                each.isOk()
                    || NAMES_DAMAGE.matcher(each.body()).find()
                    || (each.error().equals("ValidationException")
                        && !each.body().contains("archive cannot be used")));
    String summary = response.body();
    all.note(summary);
    for (String name : cluster.tables.keySet()) {
      String problem =
          response.isOk() ? awaitTable(drill, name, response.as(RestoreReport.class)) : summary;
      require(problem.isEmpty(), mustRestore, name, problem);
      if (problem.isEmpty()) {
        check(drill, name, response.as(RestoreReport.class), copiedAt);
      }
    }
    drill.region.nodes().forEach(ZonedNode::stop);
  }

  /// Returns why a table is not restored, or an empty string.
  private String awaitTable(Cluster drill, String name, RestoreReport report) {
    String reason = report.skipped().getOrDefault(name, "");
    String[] problem = {""};
    all.eventually(() -> {
      ClientResponse table = drill.definite("DescribeTable", Calls.named(name));
      String jobs = drill.calls.ok("ListJobs", "{}").body();
      boolean isLoading = table.body().contains("\"TableStatus\":\"CREATING\"");
      Guarantee.JOBS_END.require(!isLoading || NAMES_DAMAGE.matcher(jobs).find(), name, jobs);
      problem[0] =
          isLoading ? jobs : table.isOk() || !reason.startsWith("the archive") ? "" : reason;
    });
    return problem[0];
  }
}
