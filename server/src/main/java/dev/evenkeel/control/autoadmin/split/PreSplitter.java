package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.admission.PartitionLimiter;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity.Warm;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.platform.task.BackgroundTask;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;

/// Splits partitions in advance when the warm throughput of a table or index increases, until each
/// partition can serve its share of evenly distributed traffic. Runs on the system leader.
public final class PreSplitter {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /// Maximum number of partitions that throughput alone can require.
  private static final int PARTS_MAX = 100;

  /// Maximum number of concurrent splits per table or index.
  private static final int CONCURRENT_SPLITS_MAX = 4;

  /// Size of the hash space, using the first four bytes of each hash.
  private static final long HASHES = 1L << Integer.SIZE;

  private final RegionView region;
  private final SplitCoordinator splits;
  private final BackgroundTask task;
  private final TableSelection warmed;

  public PreSplitter(RegionView region, SplitCoordinator splits) {
    this.region = region;
    this.splits = splits;
    this.warmed = region.catalogue().select(PreSplitter::needsSeveralPartitions);
    this.task = BackgroundTask.every("pre-splitter", POLL_INTERVAL, this::runOnce).onSystemLeader();
  }

  public BackgroundTask task() {
    return task;
  }

  private static boolean needsSeveralPartitions(Table table) {
    return parts(table.settings().capacity().warm()) > 1
        || table.derivedState().globalIndexes().stream()
            .anyMatch(index -> parts(index.capacity().warm()) > 1);
  }

  /// Returns the number of partitions that a warm throughput requires. The default for on-demand
  /// tables requires one, as at table creation.
  private static long parts(Warm warm) {
    long parts =
        Math.max(
            Math.ceilDiv(Capacity.HALVES * warm.readUnits(), PartitionLimiter.READS),
            Math.ceilDiv(Capacity.HALVES * warm.writeUnits(), PartitionLimiter.WRITES));
    return warm.equals(Warm.ON_DEMAND) ? 1 : Math.clamp(parts, 1, PARTS_MAX);
  }

  private void runOnce() {
    if (!region.localNodes().limits().enforces()) {
      return;
    }
    for (Table table : warmed.tables()) {
      try {
        planSplits(table, table.schema().partitioning(), table.settings().capacity().warm());
        for (TableIndex index : table.derivedState().globalIndexes()) {
          if (index.serves()) {
            planSplits(table, index.definition().partitioning(), index.capacity().warm());
          }
        }
      } catch (ApiException e) {
        task.failed("cannot split table " + table.name(), e);
      }
    }
  }

  /// Plans the splits that the given warm throughput requires.
  private void planSplits(Table table, Partitioning partitioning, Warm warm) {
    if (!table.servesItems() || partitioning.splits().size() >= Partitioning.SPLITS_MAX) {
      return;
    }
    // Allow for rounding of the partition bounds.
    long widest = HASHES / parts(warm) + 2;
    int budget = CONCURRENT_SPLITS_MAX - partitioning.planned().size();
    for (Partition partition : partitioning.all()) {
      long from = hash(partition.from());
      long to = partition.to().length() == 0 ? HASHES : hash(partition.to());
      if (to - from > widest && budget > 0 && partitioning.end(partition.group()) == null) {
        budget--;
        byte[] middle = ByteBuffer.allocate(Long.BYTES).putInt((int) ((from + to) / 2)).array();
        splits.plan(table, partitioning.table(), partition.group(), new Bytes(middle));
      }
    }
  }

  private static long hash(Bytes bound) {
    return Integer.toUnsignedLong(
        ByteBuffer.wrap(Arrays.copyOf(bound.array(), Integer.BYTES)).getInt());
  }
}
