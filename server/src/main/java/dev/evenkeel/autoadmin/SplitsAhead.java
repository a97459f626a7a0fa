package dev.evenkeel.autoadmin;

import dev.evenkeel.admission.PartitionUse;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableCapacity.Warm;
import dev.evenkeel.model.TableIndex;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;

/// Splits partitions in advance when the warm throughput of a table or index increases, until each
/// partition can serve its share of evenly distributed traffic. Runs on the system leader.
final class SplitsAhead implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(SplitsAhead.class.getName());
  private static final Duration LOOK = Duration.ofSeconds(2);

  /// Maximum number of partitions that throughput alone can require.
  private static final int PARTS_MAX = 100;

  /// Maximum number of concurrent splits per table or index.
  private static final int AT_ONCE = 4;

  /// Size of the hash space, using the first four bytes of each hash.
  private static final long HASHES = 1L << Integer.SIZE;

  private final RegionView region;
  private final Splits splits;
  private final Routine routine;

  SplitsAhead(RegionView region, Splits splits, Tasks tasks) {
    this.region = region;
    this.splits = splits;
    this.routine = new Routine(tasks, "splits-ahead", LOOK, this::look);
  }

  void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    if (!region.isSeat() || !region.here().getFirst().limits().enforces()) {
      return;
    }
    for (Table table : region.catalogue().tables()) {
      try {
        look(table, table.schema().partitioning(), table.settings().capacity().warm());
        for (TableIndex index : table.derivation().globalIndexes()) {
          if (index.serves()) {
            look(table, index.definition().partitioning(), index.capacity().warm());
          }
        }
      } catch (ApiException e) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "table " + table.name() + " cannot be split right now: " + e.getMessage());
      }
    }
  }

  /// Plans the splits that the given warm throughput requires. The default for on-demand tables
  /// requires none, as at table creation.
  private void look(Table table, Partitioning divided, Warm warm) {
    if (!table.servesItems()
        || warm.equals(Warm.ON_DEMAND)
        || divided.splits().size() >= Partitioning.SPLITS_MAX) {
      return;
    }
    long parts =
        Math.max(
            Math.ceilDiv(Capacity.HALVES * warm.readUnits(), PartitionUse.READS),
            Math.ceilDiv(Capacity.HALVES * warm.writeUnits(), PartitionUse.WRITES));
    // Allow for rounding of the partition bounds.
    long widest = HASHES / Math.clamp(parts, 1, PARTS_MAX) + 2;
    int room = AT_ONCE - divided.planned().size();
    for (Partition partition : divided.all()) {
      long from = hash(partition.from());
      long to = partition.to().length() == 0 ? HASHES : hash(partition.to());
      if (to - from > widest && room > 0 && divided.end(partition.group()) == null) {
        room--;
        byte[] middle = ByteBuffer.allocate(Long.BYTES).putInt((int) ((from + to) / 2)).array();
        splits.plan(table, divided.table(), partition.group(), new Bytes(middle));
      }
    }
  }

  private static long hash(Bytes bound) {
    return Integer.toUnsignedLong(
        ByteBuffer.wrap(Arrays.copyOf(bound.array(), Integer.BYTES)).getInt());
  }
}
