package dev.evenkeel.service.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.cluster.message.StreamSpan.ShardStart;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// A table's stream as recorded in the catalogue.
public record TableStream(Table table, StreamSettings settings) {
  private static final String SHARD = "shardId-";
  private static final int TIMESTAMP_DIGITS = 20;

  /// The status of a stream. `name()` is the value used on the wire.
  public enum Status {
    ENABLING,
    ENABLED,
    DISABLING,
    DISABLED
  }

  StreamCursor cursor() {
    return new StreamCursor(table.name(), settings.label());
  }

  public String arn() {
    return arn(table.arn(), settings.label());
  }

  public static String arn(String tableArn, String label) {
    return tableArn + "/stream/" + label;
  }

  public Status status() {
    TableStreams streams = table.derivedState().streams();
    boolean on = settings.equals(streams.current()) || settings.equals(streams.capture());
    if (table.derivedState().isConfigured()) {
      return on ? Status.ENABLED : Status.DISABLED;
    }
    return on ? Status.ENABLING : Status.DISABLING;
  }

  /// Returns the ID of the first shard of a current or former partition.
  public String shardId(long group) {
    return shardId(group, ShardStart.FIRST);
  }

  /// Returns the ID of a partition's shard. As in DynamoDB, the ID starts with the shard's creation
  /// time. The Kinesis Client Library adapter derives the shard's age from it and keeps the leases
  /// of recent shards.
  ///
  /// @param millis see [ShardStart#millis]
  String shardId(long group, long millis) {
    StringBuilder id = new StringBuilder(SHARD);
    SequenceNumber.digits(idMillis(group, millis), TIMESTAMP_DIGITS, id);
    return id.append('-').append(HexFormat.of().toHexDigits(checksum() ^ number(group))).toString();
  }

  private long idMillis(long group, long millis) {
    if (millis != ShardStart.FIRST) {
      return millis;
    }
    Split origin = partitioning().origin(group);
    long streamStart = TableStreams.createdMillis(settings.label());
    return origin == null ? streamStart : Math.max(streamStart, origin.millis());
  }

  /// Returns the request that closes the shard with the given start. The partition must be active,
  /// because the time of a split is not final before that.
  Request.CloseShard closing(long group, ShardStart shard) {
    return new Request.CloseShard(group, settings.label(), idMillis(group, shard.millis()));
  }

  /// Returns this stream's part of a page's partition, or null if the partition does not have it.
  @Nullable StreamSpan span(ChangesPage page) {
    return page.streams().stream()
        .filter(span -> span.settings().equals(settings))
        .findFirst()
        .orElse(null);
  }

  /// Returns the group of the split parent, or null if the given group's partition has existed
  /// since the stream started.
  public @Nullable Long parent(long group) {
    Split origin = partitioning().origin(group);
    return origin == null || origin.millis() < TableStreams.createdMillis(settings.label())
        ? null
        : Long.valueOf(origin.parent());
  }

  /// Returns the groups of all partitions whose change records are retained, including split
  /// parents.
  public List<Long> groups() {
    List<Long> groups = new ArrayList<>(partitioning().groups());
    partitioning().retained().forEach(parent -> groups.add(parent.group()));
    return groups;
  }

  /// Whether the group's partition has not been split.
  boolean isActive(long group) {
    return partitioning().has(group);
  }

  /// Returns the active partition that has the lowest keys of the given current or former one.
  public long firstDescendant(long group) {
    @Nullable Split end = partitioning().end(group);
    return end == null || isActive(group) ? group : firstDescendant(end.first());
  }

  private Partitioning partitioning() {
    return table.schema().partitioning();
  }

  /// Returns the number encoded in a shard ID: the ordinal for one of the table's initial
  /// partitions, otherwise the group number, which is higher than any ordinal.
  int number(long group) {
    boolean isInitial = group < table.id() + Partitioning.numbers(partitioning().initialCount());
    return (int) (isInitial ? Math.max(0, group - table.id() - 1) : group);
  }

  private int checksum() {
    CRC32 crc = new CRC32();
    crc.update((table.id() + "/" + settings.label()).getBytes(UTF_8));
    return (int) crc.getValue();
  }

  /// Returns the group of the partition that a shard ID names, or 0 if there is none. Only the
  /// partition knows whether it has that shard.
  long group(String shardId) {
    String digits = shardId.substring(Math.max(0, shardId.length() - Integer.BYTES * 2));
    if (!digits.matches("[0-9a-f]{8}")) {
      return 0;
    }
    int number = HexFormat.fromHexDigits(digits) ^ checksum();
    for (long group : groups()) {
      if (number(group) == number) {
        return group;
      }
    }
    return 0;
  }
}
