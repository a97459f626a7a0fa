package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.KeyCensus;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.util.Set;
import java.util.TreeMap;

/// Follows "Rotate and retire keys" in `encryption.md`, beside a table that nobody writes. The old
/// key must become free, and the rest of the run must not need it.
final class KeyRetirement {
  private static final String IDLE = "idle";
  private static final long DAY_MICROS = 86_400_000_000L;

  /// Beyond the recovery period, even for commit times from a clock that was ahead.
  private static final int DAYS = 80;

  /// The history of a deleted table expires a day after its recovery period.
  private static final int ATTEMPTS = 4;

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;
  private final KeyRotation.KeyFile file;

  KeyRetirement(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
    this.file = cluster.bucket.keys();
  }

  void run() {
    long start = all.now();
    EncryptionKey old = file.rotate();
    calls.delete(IDLE);
    calls.create(IDLE);
    calls.ok("PutItem", "{'TableName':'idle','Item':{'p':{'S':'only'}}}");
    snapshot();
    file.rotate();
    snapshot();
    all.awaitCalm();
    all.clusters.forEach(Cluster::finishJobs);
    deleteBackups();
    for (int attempt = 0; attempt < ATTEMPTS && file.has(old); attempt++) {
      all.advanceClocks((attempt == 0 ? DAYS : 2) * DAY_MICROS);
      all.sleep(20 * Calls.SECOND);
      cluster.acceptClock();
      cluster.housekeeping.prune();
      all.sleep(2 * Calls.SECOND);
      retire(old, attempt == ATTEMPTS - 1);
    }
    all.exemptIf(file.has(old), Exemption.KEY_IN_USE, IDLE, all.since(start));
    calls.checkBackup(IDLE, all.unique("restored"), Set.of("only"));
  }

  private void snapshot() {
    cluster.admin.request("SnapshotArchive", "snapshotsUpTo");
  }

  private void deleteBackups() {
    cluster.resources.deleteBackups();
    for (String arn : Calls.members(calls.ok("ListBackups", "{}"), "BackupArn")) {
      cluster.housekeeping.noteDeletion(arn);
      cluster.site.once("DeleteBackup", "{'BackupArn':'%s'}".formatted(arn));
    }
  }

  /// Other timelines and kept files may still need the key, but the cluster's own history must not.
  private void retire(EncryptionKey old, boolean isLast) {
    String timeline = "regions/" + Calls.member(calls.ok("DescribeArchive", "{}"), "timeline");
    try (RealEnvironment command = RealEnvironment.inMemory(0, _ -> {})) {
      KeyCensus census = new KeyCensus(cluster.bucket.store().direct(), command.tasks());
      Set<String> places = census.count().getOrDefault(old.id(), new TreeMap<>()).keySet();
      try {
        census.retire(old.id(), file.of(0).current());
        file.remove(old);
        all.note("retired a key");
      } catch (IOException e) {
        all.note("cannot retire a key that is used in " + places + ": " + e.getMessage());
        Guarantee.JOBS_END.require(
            !isLast || !Set.of(timeline).containsAll(places),
            "expired history keeps a key from retiring:",
            e);
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
