package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferState.Counts;
import dev.evenkeel.cluster.catalogue.TransferState.Stage;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.service.archive.ChunkedObject;
import dev.evenkeel.service.archive.PackedRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Performs one share of an import: an external merge sort whose result is a backup. Methods block.
final class ImportStages {

  /// The memory for the items of one sort, including an estimate of each one's overhead.
  private static final int SORTED_BYTES_MAX = 32 << 20;

  private static final int ITEM_OVERHEAD = 130;
  private static final int SLAB_BYTES = 2_000_000;
  private static final int FAN_IN_MAX = 16;

  /// The objects of a share add up to at least this, so that small objects do not make small runs.
  private static final long SHARE_BYTES_MIN = 4 << 20;

  private final Share share;
  private final Transfer.Import spec;
  private final long sortedBytes;

  /// The number of runs in one merge, which holds a chunk of each.
  private final int fanIn;

  private int runsWritten;

  ImportStages(Share share, Transfer.Import spec) {
    this.share = share;
    this.spec = spec;
    long memory = share.archive().environment().memory().jobBytes();
    this.sortedBytes = Math.min(memory, SORTED_BYTES_MAX);
    this.fanIn = Math.clamp(memory / ChunkedObject.OBJECT_BYTES, 2, FAN_IN_MAX);
  }

  /// Divides the objects into shares.
  Share.Result list() throws IOException {
    List<Bucket.Entry> objects = share.listInput();
    long shareBytes =
        Math.max(
            SHARE_BYTES_MIN,
            objects.stream().mapToLong(Bucket.Entry::bytes).sum() / (TransferState.SHARES_MAX - 1)
                + 1);
    List<byte[]> entries = new ArrayList<>();
    int number = 0;
    long bytes = 0;
    for (Bucket.Entry object : objects) {
      if (bytes >= shareBytes) {
        number++;
        bytes = 0;
      }
      bytes += object.bytes();
      entries.add(
          ListedObjects.finish(new WireWriter(object.key().length()).varint(number), object));
    }
    ChunkedObject.write(
        share.archive().archive().objects(), share.temporary("objects"), 0, entries);
    return new Share.Result(Counts.NONE, Stage.READ, number + 1);
  }

  /// @param own the objects with this share's number
  /// @param shares the number of shares, at least one
  /// @param bytes the size of all objects
  private record Listing(List<Bucket.Entry> own, int shares, long bytes) {}

  private Listing listing() throws IOException {
    PackedRecords entries =
        ChunkedObject.readPacked(share.archive().objects(), share.temporary("objects"), 0, _ -> {});
    List<Bucket.Entry> own = new ArrayList<>();
    int number = 0;
    long bytes = 0;
    for (byte @Nullable [] entry = entries.poll(); entry != null; entry = entries.poll()) {
      WireReader in = new WireReader(entry);
      number = in.varint();
      Bucket.Entry object = ListedObjects.read(in);
      bytes += object.bytes();
      if (number == share.number()) {
        own.add(object);
      }
    }
    return new Listing(own, number + 1, bytes);
  }

  /// The key ranges that are sorted separately. They are the table's partitions, unless those are
  /// too many.
  private Partitioning ranges() {
    Partitioning table = share.backup().table().schema().partitioning();
    return new Partitioning(
        table.table(), Math.min(table.initialCount(), TransferState.SHARES_MAX));
  }

  /// Parses objects, and writes their items as sorted runs.
  Share.Result read() throws IOException {

    Listing listing = listing();
    share.meter().setTotal(listing.bytes);
    return read(listing.own, Map.of(), spec.compression() != Transfer.Compression.NONE);
  }

  /// Damaged data can decompress to valid items with wrong values, and the checksum comes last. So
  /// the share starts again without the damaged objects.
  ///
  /// @param damaged the reasons, by key
  /// @param isProvisional whether the objects have not been verified yet
  private Share.Result read(
      List<Bucket.Entry> objects, Map<String, String> damaged, boolean isProvisional)
      throws IOException {
    Sorter sorter = new Sorter();
    ObjectReader reader = new ObjectReader(share, spec, sorter::add, isProvisional);
    Map<String, String> found = new HashMap<>(damaged);
    for (Bucket.Entry object : objects) {
      @Nullable String damage = damaged.get(object.key());
      if (damage == null) {
        reader.read(object).ifPresent(reason -> found.put(object.key(), reason));
      } else {
        reader.rejectWhole(object, damage);
      }
    }
    if (found.size() > damaged.size() || reader.hasDroppedErrors()) {
      sorter.items.clear();
      share.meter().reset();
      return read(objects, found, false);
    }
    sorter.flush();
    Counts counts = reader.finish();
    share.save(sorter.runs);
    return new Share.Result(counts, Stage.MERGE, ranges().count());
  }

  private final class Sorter {
    /// Kept in order, because a sort could not pause. The last item with a key wins.
    private final SortedMap<byte[], ItemSlabs.Packed> items =
        new TreeMap<>(Arrays::compareUnsigned);

    private final ItemSlabs slabs = new ItemSlabs(SLAB_BYTES);
    private final List<byte[]> runs = new ArrayList<>();
    private long bytes;

    void add(BinaryItem item) throws IOException {
      Run.Keyed keyed = Run.Keyed.of(share.backup().table().schema(), item);
      items.put(keyed.key(), slabs.pack(item.bytes()));
      bytes += (long) item.bytes().length + keyed.key().length + ITEM_OVERHEAD;
      if (bytes >= sortedBytes) {
        flush();
      }
    }

    void flush() throws IOException {
      List<Partition> ranges = ranges().all();
      for (int number = 0; !items.isEmpty(); number++) {
        Partition range = ranges.get(number);
        if (startsIn(range)) {
          Run.Source part = () -> startsIn(range) ? takeFirst() : null;
          runs.add(Run.write(share, number, runsWritten++, part).encode());
        }
      }
      bytes = 0;
    }

    private Run.Keyed takeFirst() {
      Map.Entry<byte[], ItemSlabs.Packed> first = items.pollFirstEntry();
      return new Run.Keyed(first.getKey(), first.getValue().unpack());
    }

    private boolean startsIn(Partition range) {
      return !items.isEmpty() && PartitionKeys.isIn(range, items.firstKey());
    }
  }

  /// Merges the runs of one range into a part of the backup. The restore begins once the backup has
  /// all its parts.
  Share.Result merge() throws IOException {
    Partition range = ranges().partition(share.number());
    if (!share.backup().covered().test(range)) {
      List<Run> runs = runs();
      int passes = (int) Math.ceil(Math.log(Math.max(2, runs.size())) / Math.log(fanIn));
      while (runs.size() != 1) {
        runs = mergeOnce(runs, passes);
      }
      Run run = runs.getFirst();
      Backup.Part part =
          new Backup.Part(range, run.directory(), run.chunks(), run.items(), run.bytes());
      share.archive().backups().change(share.backup().id(), backup -> backup.plus(List.of(part)));
    }
    return new Share.Result(Counts.NONE, Stage.LOAD, 1);
  }

  private List<Run> runs() throws IOException {
    List<Run> runs = new ArrayList<>();
    for (int number = 0, shares = listing().shares; number < shares; number++) {
      for (byte[] encoded : share.saved(number)) {
        Run run = Run.decode(encoded);
        if (run.range() == share.number()) {
          runs.add(run);
        }
      }
    }
    return runs;
  }

  /// Merges adjacent runs, so that the last of several items with one key wins.
  private List<Run> mergeOnce(List<Run> runs, int passes) throws IOException {
    List<Run> merged = new ArrayList<>();
    for (int from = 0; from == 0 || from < runs.size(); from += fanIn) {
      List<Run> group = runs.subList(from, Math.min(runs.size(), from + fanIn));
      merged.add(
          group.size() == 1
              ? group.getFirst()
              : Run.write(
                  share, share.number(), runsWritten++, metered(Run.merged(share, group), passes)));
    }
    return merged;
  }

  private Run.Source metered(Run.Source source, int passes) {
    return () -> {
      Run.@Nullable Keyed next = source.next();
      share.meter().add(next == null ? 0 : next.item().size() / passes);
      return next;
    };
  }
}
