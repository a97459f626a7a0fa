package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.data.codec.KeyText;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.CorruptStoreException;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.engine.storage.StoreFiles;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.LostRanges;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports damage that scrub, a read or a compaction has found in the files of this process's
/// nodes, and starts the repair when that is safe.
///
/// A repair takes the node out of service for a moment, and may cost it all its data. So it waits
/// until every group would survive the loss of the node, and only one node is repaired at a time.
/// Meanwhile the node keeps voting, and other replicas serve the reads that meet the damage.
final class DamageHandler {
  /// A node that does not return from its repair holds up the others for this many catch-up
  /// timeouts.
  private static final int CLAIM_TIMEOUTS = 6;

  private final ScrubContext context;
  private final Findings findings;
  private final List<NodeRepair> repairs;
  private final Supplier<HealthVerdict> verdicts;
  private final BackgroundTask task;

  /// Guards `reported` and `unreported`.
  private final ReentrantLock lock = new ReentrantLock();

  /// The damage that has been reported, by the node's index.
  private final Map<Integer, Assessment> reported = new HashMap<>();

  /// Completed repairs that could not be stored yet, by the node's index.
  private final Map<Integer, String> unreported = new HashMap<>();

  /// @param keepsVotes whether a salvage of the store is expected to suffice
  record Assessment(IOException damage, boolean keepsVotes) {}

  /// @param repairs one for each local node, or none if the nodes have no files
  /// @param verdicts supplies a fresh verdict; may block
  DamageHandler(
      ScrubContext context,
      Findings findings,
      List<NodeRepair> repairs,
      Supplier<HealthVerdict> verdicts) {
    this.context = context;
    this.findings = findings;
    this.repairs = repairs;
    this.verdicts = verdicts;
    this.task =
        BackgroundTask.every("damage-handler", context.options().pollInterval(), this::runOnce);
  }

  BackgroundTask task() {
    return task;
  }

  /// The store reports its own damage.
  void onLogDamage(int index, IOException damage) {
    context.telemetry().probes().hit("scrub.log-damaged");
    if (index < repairs.size()) {
      repairs.get(index).onDamage(damage);
    }
  }

  private int number(int index) {
    return NodeIdentity.node(context.nodes().get(index).self());
  }

  private void runOnce() throws IOException {
    for (int index = 0; index < repairs.size(); index++) {
      NodeRepair repair = repairs.get(index);
      @Nullable Assessment found = report(index);
      if (found != null && repair.hasPeers() && (cannotWait(found) || isSafe(number(index)))) {
        repair.repair();
      }
    }
  }

  /// A store that rejects writes is of no use to its groups, and a salvage keeps the node's votes.
  private static boolean cannotWait(Assessment found) {
    return found.keepsVotes
        && found.damage instanceof CorruptStoreException store
        && store.stopsWrites();
  }

  private boolean isSafe(int node) {
    if (!context
        .store()
        .claim(
            node,
            context.nowMillis(),
            context.options().catchUpTimeout().multipliedBy(CLAIM_TIMEOUTS))) {
      return false;
    }
    HealthVerdict verdict = verdicts.get();
    boolean isSafe =
        verdict.state() != HealthVerdict.State.UNKNOWN
            && !verdict.indispensable().containsKey(node);
    if (!isSafe) {
      context.store().release(node);
    }
    return isSafe;
  }

  /// Stores the node's latest repair and its current damage as findings. Blocks.
  ///
  /// @return the current damage, or null if there is none
  @Nullable Assessment report(int index) throws IOException {
    if (index >= repairs.size()) {
      return null;
    }
    lock.lock();
    try {
      reportRepair(index);
      @Nullable IOException damage = repairs.get(index).damage();
      @Nullable Assessment known = reported.get(index);
      if (damage == null) {
        return null;
      }
      if (known == null || !known.damage.equals(damage)) {
        known = reportDamage(index, damage);
      }
      return known;
    } finally {
      lock.unlock();
    }
  }

  private void reportRepair(int index) {
    Optional.ofNullable(repairs.get(index).takeRepair())
        .ifPresent(result -> unreported.put(index, result));
    @Nullable String result = unreported.get(index);
    if (result != null) {
      findings.reportFiles(
          ScrubFinding.State.RESOLVED,
          number(index),
          "node " + number(index) + " had damaged files: " + result,
          List.of());
      context.store().release(number(index));
      unreported.remove(index);
    }
  }

  private Assessment reportDamage(int index, IOException damage) throws IOException {
    StorageNode node = context.nodes().get(index);
    @Nullable StoreFiles files = node.store().files();
    List<KeyRange> gaps =
        damage instanceof CorruptStoreException corrupt && files != null
            ? files.unreadable(corrupt)
            : List.of(DigestBuilder.ALL);
    Assessment found = new Assessment(damage, gaps.stream().noneMatch(LostRanges.LOSS::isFatal));
    String message = "node " + number(index) + " has damaged files";
    try {
      if (repairs.get(index).hasPeers()) {
        findings.reportFiles(
            ScrubFinding.State.REPAIRING,
            number(index),
            message
                + ", and is repaired as soon as the cluster can do without it: "
                + damage.getMessage(),
            List.of());
      } else {
        findings.reportFiles(
            ScrubFinding.State.OPEN,
            number(index),
            message
                + " and no peers to rebuild it; "
                + consequences(node, found, gaps)
                + ". The cause: "
                + damage.getMessage(),
            found.keepsVotes
                ? gaps.stream()
                    .flatMap(gap ->
                        Stream.of("from " + KeyText.of(before(gap)), "to " + KeyText.of(gap.to())))
                    .toList()
                : List.of());
      }
      reported.put(index, found);
    } catch (ApiException _) {
      // The catalogue may be waiting for the repair, so the report must not hold that up.
      context.telemetry().probes().hit("scrub.damage-unreported");
    }
    return found;
  }

  /// Returns the last readable key before a gap.
  private static byte[] before(KeyRange gap) {
    return Arrays.copyOf(gap.from(), Math.max(0, gap.from().length - 1));
  }

  private String consequences(StorageNode node, Assessment found, List<KeyRange> gaps) {
    LostRanges lost = new LostRanges(gaps);
    String partitions =
        node.replicas().stream()
            .filter(replica -> lost.affects(replica.state()))
            .limit(Findings.KEYS_MAX)
            .map(replica -> context.name(replica.partition()))
            .collect(Collectors.joining(", "));
    return (found.keepsVotes && !partitions.isEmpty()
            ? "some keys of " + partitions + " cannot be read"
            : "it may not start again")
        + ": restore the data with 'evenkeel restore region' from the archive, or from a copy of the data directory";
  }
}
