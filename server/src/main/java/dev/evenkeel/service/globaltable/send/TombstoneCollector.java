package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.replication.partition.ReplicationChanges;
import dev.evenkeel.replication.partition.VersionScan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Deletes the tombstones that one pass finds and no region needs any more. Thread-safe.
///
/// A tombstone keeps a late write from reviving its item, so it must stay until every region has
/// seen the deletion. For a client's deletion, the floor proves that. An expiry, however, keeps the
/// time of the expired version, which is below the floor from the start. It is therefore deleted
/// only after a comparison with every peer. Each peer has its own verification pass, and only that
/// of the first peer contacts the others, so that the work is not repeated.
final class TombstoneCollector {
  private final Sender sender;

  /// Set after a failure, so that an unreachable third region delays the pass only once.
  private volatile boolean skipsOtherPeers;

  /// @param isOwed whether the pass fills or resynchronizes its peer. The floor does not rise until
  ///   such a pass ends, so it must not wait for a third region.
  TombstoneCollector(Sender sender, boolean isOwed) {
    this.sender = sender;
    this.skipsOtherPeers = isOwed;
  }

  /// Collects the tombstones of a page that the pass has compared with its peer. Blocks.
  void collect(VersionScan.Result read) throws IOException, InterruptedException {
    VersionPage page = read.page();
    List<VersionPage.Entry> tombstones =
        page.entries().stream().filter(entry -> entry.isCollectable(page.floor())).toList();
    if (tombstones.isEmpty()) {
      return;
    }
    List<Integer> checked = checkExpiries(read);
    ReplicationChanges changes = sender.changes();
    // Loading the records here keeps the leader from waiting for the disk.
    for (VersionPage.Entry tombstone : tombstones) {
      sender.replica().store().get(changes.versionKey(tombstone));
    }
    if (sender.replica().scrub().propose(changes.collecting(tombstones, checked))) {
      sender.context().hit("global.tombstones-collected");
    }
  }

  /// Returns the peers that are known not to need the page's expiries any more.
  private List<Integer> checkExpiries(VersionScan.Result read) throws InterruptedException {
    List<Integer> checked = new ArrayList<>(List.of(sender.peer()));
    List<Sender> all = sender.all().get();
    if (skipsOtherPeers || all.isEmpty() || all.getFirst().peer() != sender.peer()) {
      return checked;
    }
    try {
      for (Sender other : all.subList(1, all.size())) {
        PageComparison.ofExpiries(other, read).run();
        checked.add(other.peer());
      }
    } catch (IOException | ApiException _) {
      // That peer's own pass reports an outage, and the next verification collects the expiries.
      skipsOtherPeers = true;
    }
    return checked;
  }
}
