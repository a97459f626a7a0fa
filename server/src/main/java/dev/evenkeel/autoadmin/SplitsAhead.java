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

/// Has partitions split before the traffic comes, when the warm throughput of a table or an index
/// has risen: spread evenly over the keys, it has to fit into each. Works where autoadmin has its
/// seat.
final class SplitsAhead implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(SplitsAhead.class.getName());
  private static final Duration LOOK = Duration.ofSeconds(2);

  /// Throughput alone asks for no finer division.
  private static final int PARTS_MAX = 100;

  /// Splits of one table or index that are under way.
  private static final int AT_ONCE = 4;

  /// The number of all hashes, by their first four bytes.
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
            "table " + table.name() + " cannot be split for now: " + e.getMessage());
      }
    }
  }

  /// What every table on demand begins with asks for nothing, as when a table is made.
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
    // Bounds are rounded.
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
