package dev.evenkeel.control.availability;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.platform.telemetry.Bugs;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Stores one [WindowRecord] per table and window in [InternalTable#AVAILABILITY]. TTL deletes old
/// records. Methods block.
///
/// An item has the partition key `region` or `table/<name>`, the window's number as its sort key,
/// and the encoded record in the attribute `record`.
///
/// @param retention how long records are kept
public record History(
    InternalTables tables,
    RequestRouter router,
    Tasks tasks,
    Bugs bugs,
    Supplier<Duration> retention) {
  private static final String RECORD = "record";
  private static final int CONCURRENCY = 16;

  /// Returns the stored records from a window on. The read is eventually consistent, so it needs no
  /// quorum.
  ///
  /// @param table a table's name, or [Series#REGION]
  public SortedMap<Long, WindowRecord> read(String table, long fromWindow) throws IOException {
    SortedMap<Long, WindowRecord> records = new TreeMap<>();
    @Nullable Table stored = tables.find(InternalTable.AVAILABILITY);
    for (long next = fromWindow; stored != null; next = records.lastKey() + 1) {
      StoredKeys.Range range =
          new StoredKeys.Range(
              StoredKeys.item(stored.id(), partitionKey(table), sortKey(next)),
              StoredKeys.collection(stored.id(), partitionKey(table)).to());
      PageRead read =
          new PageRead(range, false, Integer.MAX_VALUE, Limits.PAGE_BYTES_MAX, null, null);
      Page page = router.page(stored.schema().partitioning(), read, false);
      for (BinaryItem item : page.items()) {
        WindowRecord record = decode(item);
        records.put(Long.valueOf(ItemFields.of(item).text(InternalTable.SORT_KEY)), record);
      }
      if (page.last() == null) {
        break;
      }
    }
    return records;
  }

  /// Adds segments of one window to its records. The region's record is written last, so that it
  /// never claims a segment that a table's record is missing.
  ///
  /// @param expected the processes that should report
  public void write(
      Table stored, long window, List<WindowSegment> segments, SortedSet<String> expected)
      throws IOException {
    SortedMap<String, List<WindowSegment>> byTable = new TreeMap<>();
    for (WindowSegment segment : segments) {
      segment.tallies().keySet().stream()
          .map(Series::table)
          .distinct()
          .forEach(table -> byTable.computeIfAbsent(table, _ -> new ArrayList<>()).add(segment));
    }
    byTable.remove(Series.REGION);
    List<Parallel.Job> jobs = new ArrayList<>();
    byTable.forEach((table, own) ->
        jobs.add(() -> update(stored.schema(), table, window, own, new TreeSet<>())));
    Parallel.run(tasks, bugs, "availability-record", CONCURRENCY, jobs);
    update(stored.schema(), Series.REGION, window, segments, expected);
  }

  private void update(
      TableSchema schema,
      String table,
      long window,
      List<WindowSegment> segments,
      SortedSet<String> expected)
      throws IOException {
    InternalItems items = new InternalItems(router, schema, "the availability history");
    @Nullable BinaryItem item = items.get(partitionKey(table), sortKey(window));
    WindowRecord before = item == null ? WindowRecord.EMPTY : decode(item);
    WindowRecord after = before.expecting(expected);
    for (WindowSegment segment : segments) {
      after = after.with(segment.only(table));
    }
    if (after.equals(before)) {
      return;
    }
    long expiry =
        Instant.ofEpochMilli(WindowSegment.startMillis(window + 1))
            .plus(retention.get())
            .getEpochSecond();
    Map<String, AttributeValue> attributes = new TreeMap<>();
    attributes.put(InternalTable.PARTITION_KEY, partitionKey(table));
    attributes.put(InternalTable.SORT_KEY, sortKey(window));
    attributes.put(InternalTable.EXPIRY, AttributeValue.N.of(expiry));
    attributes.put(RECORD, new AttributeValue.B(new Bytes(after.encode())));
    if (!items.putIf(BinaryItem.of(attributes), item)) {
      // Another monitor has changed the record.
      update(schema, table, window, segments, expected);
    }
  }

  /// The table accepts ordinary writes, so an item may be anything.
  private static WindowRecord decode(BinaryItem item) throws IOException {
    if (item.get(RECORD) instanceof AttributeValue.B(var bytes)
        && item.get(InternalTable.SORT_KEY) instanceof AttributeValue.S(var window)
        && window.matches("[0-9]{10}")) {
      return WindowRecord.decode(bytes.array());
    }
    throw new IOException("the availability history contains an item that is not a record");
  }

  private static AttributeValue partitionKey(String table) {
    return new AttributeValue.S(table.isEmpty() ? "region" : "table/" + table);
  }

  private static AttributeValue sortKey(long window) {
    return new AttributeValue.S(String.format(Locale.ROOT, "%010d", window));
  }
}
