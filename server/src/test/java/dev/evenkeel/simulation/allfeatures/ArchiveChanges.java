package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Changes of `--archive`: by mistake on one process, or on all to move to a new bucket. Neither
/// may cost a backup or a restorable time, which the final checks of a run verify.
final class ArchiveChanges {
  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;

  private enum Mistake {
    EMPTY_MOUNT_POINT,
    EMPTY_PREFIX,
    OTHER_CLUSTER,
    SECOND_LOCATION
  }

  ArchiveChanges(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
  }

  /// A single node with a new setting counts as a clone.
  private boolean hasPeers() {
    return cluster.storageNodes().size() >= 3;
  }

  /// Restarts a process with a wrong archive, confirms that if the start is rejected, lets the
  /// process lead, and corrects the mistake.
  void mistype() {
    awaitArchiving();
    new Copies(cluster).backUp();
    ZonedNode node = all.any(cluster.region.nodes());
    Mistake mistake = hasPeers() ? all.any(List.of(Mistake.values())) : Mistake.EMPTY_MOUNT_POINT;
    all.note(mistake + " on node " + node.number());
    MemoryObjectStore wrong = new MemoryObjectStore();
    switch (mistake) {
      case EMPTY_MOUNT_POINT, EMPTY_PREFIX -> {}
      case OTHER_CLUSTER -> all.any(all.others(cluster)).bucket.store().copyTo(wrong);
      case SECOND_LOCATION -> cluster.bucket.store().copyTo(wrong);
    }
    String setting = node.guards().archiveSetting();
    stop(node);
    if (mistake != Mistake.EMPTY_MOUNT_POINT && !node.zone().isEmpty()) {
      requireRejected(node, new Elsewhere(wrong));
    }
    start(node, mistake == Mistake.EMPTY_MOUNT_POINT ? setting : "typo", new Elsewhere(wrong));
    lead(node);
    new Copies(cluster).backUp();
    cluster.site.once("VerifyArchive", "{}");
    all.sleep(5 * SECOND + all.random.nextLong(15 * SECOND));
    restart(node, setting, null);
    all.noteArchiveDelay(cluster);
    new Copies(cluster).restore();
  }

  /// Follows "Move the archive" in `backup-and-restore.md`.
  void move() {
    if (!hasPeers()) {
      new NodeChanges(cluster).replace();
      // New nodes show that the cluster is no copy only after they have run for ten seconds.
      all.sleep(15 * SECOND);
    }
    awaitArchiving();
    new Copies(cluster).backUp();
    MemoryObjectStore copy = new MemoryObjectStore();
    cluster.bucket.store().copyTo(copy);
    Elsewhere target = new Elsewhere(copy);
    String setting = all.unique("bucket");
    for (ZonedNode node : cluster.region.nodes()) {
      restart(node, setting, target);
      lead(node);
      all.sleep(2 * SECOND + all.random.nextLong(4 * SECOND));
    }
    cluster.bucket.store().copyTo(copy);
    // From now on, the trouble with buckets hits the new one, and the old one is gone.
    cluster.bucket.store().objects = copy;
    cluster.bucket.store().copyTo(Objects.requireNonNull(cluster.bucket.store().replica));
    target.archive = cluster.bucket.link();
    cluster.region.nodes().forEach(node -> node.guards().useArchive(setting, null));
    String timeline = Calls.member(calls.ok("DescribeArchive", "{}"), "timeline");
    all.eventually(() -> {
      String response = cluster.definite("AdoptArchive", "{}").body();
      Guarantee.HONEST.require(response.contains(timeline), "the move has failed:", response);
    });
    all.noteArchiveDelay(cluster);
    new Copies(cluster).restore();
  }

  /// Waits until every node has used the archive since its start.
  private void awaitArchiving() {
    cluster.admin.request("SnapshotArchive", "snapshotsUpTo");
  }

  private void requireRejected(ZonedNode node, ObjectStore wrong) {
    node.guards().mistypeArchive(wrong);
    node.resume(false);
    calls.await(
        "the start with another archive is rejected",
        () -> node.guards().stopReason().contains("--previous-archive") && !node.machine().isUp());
  }

  private void restart(ZonedNode node, String setting, @Nullable ObjectStore archive) {
    stop(node);
    start(node, setting, archive);
  }

  private void stop(ZonedNode node) {
    calls.await("all processes serve", cluster.region::serves);
    if (hasPeers() && !node.zone().isEmpty()) {
      cluster.admin.awaitSafeToStop(node);
    }
    node.stopGracefully();
    calls.await("the process exits", () -> !node.machine().isUp());
  }

  private void start(ZonedNode node, String setting, @Nullable ObjectStore archive) {
    node.guards().useArchive(setting, archive);
    node.resume(false);
    calls.await("all processes serve", cluster.region::serves);
  }

  /// Tries to make a node the leader of the catalogue and of all tables.
  private void lead(ZonedNode node) {
    String request = "{'Partition':'%s','To':" + node.number() + "}";
    cluster.site.once("TransferPartition", request.formatted("1"));
    for (String table : cluster.tables.keySet()) {
      Calls.members(calls.ok("ListPartitions", Calls.named(table)), "partition")
          .forEach(
              partition -> cluster.site.once("TransferPartition", request.formatted(partition)));
    }
  }

  /// Another archive. A simulated process has its export buckets in the same store, and those stay.
  private final class Elsewhere implements ObjectStore {
    private ObjectStore archive;

    Elsewhere(ObjectStore archive) {
      this.archive = archive;
    }

    private ObjectStore of(String name) {
      return name.startsWith("buckets/") ? cluster.bucket.link() : archive;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
      of(name).put(name, content);
    }

    @Override
    public byte @Nullable [] get(String name) throws IOException {
      return of(name).get(name);
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
      return of(prefix).list(prefix, after);
    }

    @Override
    public void delete(List<String> names) throws IOException {
      for (String name : names) {
        of(name).delete(List.of(name));
      }
    }

    @Override
    public void deleteAll(String prefix) throws IOException {
      of(prefix).deleteAll(prefix);
    }
  }
}
