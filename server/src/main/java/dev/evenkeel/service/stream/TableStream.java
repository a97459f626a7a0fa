package dev.evenkeel.service.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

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
    boolean on = settings.equals(table.derivedState().streams().current());
    if (table.derivedState().isConfigured()) {
      return on ? Status.ENABLED : Status.DISABLED;
    }
    return on ? Status.ENABLING : Status.DISABLING;
  }

  /// Returns the shard ID of a current or former partition. As in DynamoDB, the ID starts with the
  /// shard's creation time. The Kinesis Client Library adapter derives the shard's age from it and
  /// keeps the leases of recent shards.
  ///
  /// @param group the partition's group
  public String shardId(long group) {
    Split origin = partitioning().origin(group);
    long streamStart = TableStreams.createdMillis(settings.label());
    StringBuilder id = new StringBuilder(SHARD);
    SequenceNumber.digits(
        origin == null ? streamStart : Math.max(streamStart, origin.millis()),
        TIMESTAMP_DIGITS,
        id);
    return id.append('-').append(HexFormat.of().toHexDigits(checksum() ^ number(group))).toString();
  }

  /// Returns the group of the parent shard, or null if the given group's shard has existed since
  /// the stream started.
  public @Nullable Long parent(long group) {
    Split origin = partitioning().origin(group);
    return origin == null || origin.millis() < TableStreams.createdMillis(settings.label())
        ? null
        : Long.valueOf(origin.parent());
  }

  /// Returns the groups of all partitions whose change records are retained, including split
  /// parents.
  List<Long> groups() {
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
  private int number(long group) {
    boolean isInitial = group < table.id() + Partitioning.numbers(partitioning().initialCount());
    return (int) (isInitial ? Math.max(0, group - table.id() - 1) : group);
  }

  private int checksum() {
    CRC32 crc = new CRC32();
    crc.update((table.id() + "/" + settings.label()).getBytes(UTF_8));
    return (int) crc.getValue();
  }

  /// Returns the group of the shard with the given ID, or 0 if the stream has no such shard.
  long group(String shardId) {
    String digits = shardId.substring(Math.max(0, shardId.length() - Integer.BYTES * 2));
    if (!digits.matches("[0-9a-f]{8}")) {
      return 0;
    }
    int number = HexFormat.fromHexDigits(digits) ^ checksum();
    for (long group : groups()) {
      if (number(group) == number) {
        return shardId(group).equals(shardId) ? group : 0;
      }
    }
    return 0;
  }
}
