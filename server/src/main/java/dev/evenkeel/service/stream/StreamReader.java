package dev.evenkeel.service.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.platform.environment.Clock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Finds the region's streams and reads their records. Methods that read block.
public final class StreamReader {
  /// Size limit for one read, counting both images of each record. The first record may exceed it.
  public static final long BYTES_MAX = 1024 * 1024;

  private static final ChangePosition END = new ChangePosition(Long.MAX_VALUE, Integer.MAX_VALUE);

  private static final int CACHED_SHARDS_MAX = 10_000;
  private static final int SEARCH_RECORDS = 8;

  private final Catalogue catalogue;
  private final DeletedTables deleted;
  private final RequestRouter router;
  private final Clock clock;
  private final Duration retention;

  /// The position of the last record of closed shards, by stream ARN and shard ID.
  private final Cache<String, ChangePosition> lastRecords =
      Caffeine.newBuilder().maximumSize(CACHED_SHARDS_MAX).executor(Runnable::run).build();

  public StreamReader(
      Catalogue catalogue,
      DeletedTables deleted,
      RequestRouter router,
      Clock clock,
      Duration retention) {
    this.catalogue = catalogue;
    this.deleted = deleted;
    this.router = router;
    this.clock = clock;
    this.retention = retention;
  }

  Duration retention() {
    return retention;
  }

  /// A shard as described by the API.
  ///
  /// @param parent the ID of the shard that this one was split from, or null
  /// @param first the sequence number of the oldest record that may still exist
  /// @param last the sequence number of the last record, or an upper bound if no record is left;
  ///   null while the shard is open
  public record Shard(String id, @Nullable String parent, String first, @Nullable String last) {}

  /// A page of records from a shard.
  ///
  /// @param group the group of the shard's partition
  /// @param next the iterator for the next page; null at the end of a closed shard
  public record Records(
      TableStream stream, long group, List<ChangeRecord> records, @Nullable ShardIterator next) {}

  /// Returns the readable streams of one table or of all tables, ordered by table name and then
  /// newest first.
  ///
  /// @param after the ARN of the stream after which to start, or null
  /// @throws ApiException ValidationException if `after` is not a stream ARN or belongs to another
  ///   table
  public List<TableStream> streams(@Nullable String tableName, @Nullable String after) {
    StreamCursor start = after == null ? null : StreamCursor.of(after);
    if (start != null && tableName != null && !start.table().equals(tableName)) {
      throw ApiException.validation(
          "One or more parameter values were invalid: ExclusiveStartStreamArn provided is invalid: "
              + after);
    }
    // A table that is being deleted may appear in both sources.
    SortedMap<StreamCursor, TableStream> streams = new TreeMap<>();
    Stream.concat(catalogue.tables().stream(), deleted.all().stream())
        .filter(table -> tableName == null || tableName.equals(table.name()))
        .flatMap(table -> streams(table).stream())
        .filter(this::isPublic)
        .filter(stream -> start == null || stream.cursor().compareTo(start) > 0)
        .forEach(stream -> streams.putIfAbsent(stream.cursor(), stream));
    return List.copyOf(streams.values());
  }

  /// Returns the stream with the given ARN.
  ///
  /// @throws ApiException ResourceNotFoundException if it does not exist
  public TableStream stream(String arn) {
    TableStream stream = find(arn);
    if (stream == null) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Requested resource not found: Stream: " + arn + " not found");
    }
    return stream;
  }

  /// Returns the stream with the given ARN, or null.
  ///
  /// @throws ApiException ValidationException if the string is not a stream ARN
  public @Nullable TableStream find(String arn) {
    @Nullable TableStream stream = findRetained(arn);
    return stream != null && isPublic(stream) ? stream : null;
  }

  /// Authorization sees only existing tables, so for clients a stream with a policy ends with its
  /// table.
  private boolean isPublic(TableStream stream) {
    Table table = stream.table();
    return catalogue.owner(table.id()) != null
        || table.derivedState().streams().metadata(stream.settings().label()).policy() == null;
  }

  /// Like [#find(String)], for a reader that was authorized while the table existed.
  public @Nullable TableStream findRetained(String arn) {
    StreamCursor cursor = StreamCursor.of(arn);
    TableStream found = find(arn, catalogue.find(cursor.table()));
    return found == null ? find(arn, deleted.find(cursor.table(), cursor.label())) : found;
  }

  private @Nullable TableStream find(String arn, @Nullable Table table) {
    return table == null
        ? null
        : streams(table).stream()
            .filter(stream -> stream.arn().equals(arn))
            .findFirst()
            .orElse(null);
  }

  private List<TableStream> streams(Table table) {
    TableStreams streams = table.derivedState().streams();
    return streams.all(clock.wallMillis(), retention).stream()
        .map(settings -> new TableStream(table, settings))
        .toList();
  }

  /// Returns a stream's shards, ordered by ID. Omits shards whose partition has not been configured
  /// with the stream yet.
  ///
  /// @param after the shard ID after which to start, or null
  /// @param parent if not null, returns only the children of this shard
  /// @param shardsMax the maximum number of shards to return
  public List<Shard> shards(
      TableStream stream, @Nullable String after, @Nullable String parent, int shardsMax) {
    SortedMap<String, Long> groups = new TreeMap<>();
    for (long group : stream.groups()) {
      if (parent == null || parent.equals(parentId(stream, group))) {
        groups.put(stream.shardId(group), group);
      }
    }
    return groups.entrySet().stream()
        .filter(each -> after == null || each.getKey().compareTo(after) > 0)
        .map(each -> shard(stream, each.getValue()))
        .flatMap(Optional::stream)
        .limit(shardsMax)
        .toList();
  }

  static @Nullable String parentId(TableStream stream, long group) {
    Long parent = stream.parent(group);
    return parent == null ? null : stream.shardId(parent);
  }

  private Optional<Shard> shard(TableStream stream, long group) {
    ChangesPage page = page(group, END, 1, BYTES_MAX);
    StreamSpan span = span(stream, page);
    if (span == null) {
      return Optional.empty();
    }
    ChangePosition first = next(span.start());
    if (first.compareTo(page.trimmed()) <= 0) {
      first = page.trimmed().next();
    }
    StreamSpan.Bound end = span.end();
    return Optional.of(
        new Shard(
            stream.shardId(group),
            parentId(stream, group),
            SequenceNumber.of(first),
            end == null ? null : SequenceNumber.of(last(stream, group, first, end))));
  }

  /// Returns the position of a closed shard's last record, or the shard's end if it has no records.
  private ChangePosition last(
      TableStream stream, long group, ChangePosition first, StreamSpan.Bound end) {
    String key = stream.arn() + stream.shardId(group);
    ChangePosition last = lastRecords.getIfPresent(key);
    if (last == null) {
      last =
          lastMatch(
              group, before(first), end.slot(), record -> record.position().slot() < end.slot());
      lastRecords.put(key, last);
    }
    return last.compareTo(first) < 0 ? new ChangePosition(end.slot(), 0) : last;
  }

  /// Finds the last matching record after a position by binary search over the slots. Returns
  /// `after` if there is none.
  ///
  /// @param slotMax no record in a later slot needs to be found
  /// @param matches true for all records up to some slot, and false for all later ones
  private ChangePosition lastMatch(
      long group, ChangePosition after, long slotMax, Predicate<ChangeRecord> matches) {
    ChangePosition found = after;
    long low = after.slot();
    long high = slotMax;
    while (low <= high) {
      long middle = low + (high - low) / 2;
      ChangePosition from = found.max(ChangePosition.endOf(middle - 1));
      // Most entries have few records, so one page usually reaches the end of a slot.
      List<ChangeRecord> records = page(group, from, SEARCH_RECORDS, BYTES_MAX).records();
      List<ChangeRecord> matching = records.stream().takeWhile(matches).toList();
      if (matching.isEmpty()) {
        high = middle - 1;
      } else {
        found = matching.getLast().position();
        low = found.slot();
        high = matching.size() < records.size() ? low - 1 : high;
      }
    }
    return found;
  }

  /// The shard iterator types. `name()` is the value used on the wire.
  public enum Start {
    TRIM_HORIZON,
    LATEST,
    AT_SEQUENCE_NUMBER,
    AFTER_SEQUENCE_NUMBER,
    AT_TIMESTAMP
  }

  /// Returns an iterator for a shard.
  ///
  /// @param sequenceNumber must be set if and only if `start` requires one
  /// @param millis the time for AT_TIMESTAMP, in epoch milliseconds
  public ShardIterator iterator(
      TableStream stream,
      String shardId,
      Start start,
      @Nullable String sequenceNumber,
      long millis) {
    if (start == Start.AT_TIMESTAMP && millis > clock.wallMillis()) {
      throw ApiException.validation(
          "One or more parameter values were invalid: Timestamp cannot be in the future");
    }
    long group = group(stream, shardId);
    ChangesPage page = page(group, END, 1, BYTES_MAX);
    StreamSpan span = span(stream, page);
    ChangePosition begin = span == null ? ChangePosition.START : before(next(span.start()));
    ChangePosition after =
        switch (start) {
          case TRIM_HORIZON -> begin.max(page.trimmed());
          case AT_TIMESTAMP ->
              lastMatch(
                  group,
                  begin.max(page.trimmed()),
                  page.applied(),
                  record -> commitMillis(record) < millis);
          case LATEST -> new ChangePosition(page.applied(), Integer.MAX_VALUE);
          case AT_SEQUENCE_NUMBER -> before(position(sequenceNumber, span, page));
          case AFTER_SEQUENCE_NUMBER -> startAfter(position(sequenceNumber, span, page), page);
        };
    requireNotTrimmed(after, page);
    return new ShardIterator(stream.arn(), shardId, after, clock.wallMillis());
  }

  /// Returns the position before the first record that a shard ever had, or null if its partition
  /// has not been configured with the stream.
  @Nullable ChangePosition beginning(TableStream stream, String shardId) {
    StreamSpan span = span(stream, page(group(stream, shardId), END, 1, BYTES_MAX));
    return span == null ? null : before(next(span.start()));
  }

  /// Reads the records that follow an iterator.
  ///
  /// @param bytesMax the size limit, which only the first record may exceed; at most [#BYTES_MAX]
  /// @throws ApiException ValidationException for a malformed iterator, or
  ///   ExpiredIteratorException, TrimmedDataAccessException or ResourceNotFoundException
  public Records records(String iteratorText, int recordsMax, long bytesMax) {
    ShardIterator iterator = ShardIterator.parse(iteratorText);
    if (iterator == null) {
      throw ApiException.validation("Invalid ShardIterator");
    }
    if (iterator.isExpired(clock.wallMillis())) {
      throw ApiException.of(
          ApiException.Kind.EXPIRED_ITERATOR,
          "The shard iterator has expired: it is older than 15 minutes");
    }
    return records(stream(iterator.streamArn()), iterator, recordsMax, bytesMax);
  }

  Records records(TableStream stream, ShardIterator iterator, int recordsMax, long bytesMax) {
    long now = clock.wallMillis();
    long group = group(stream, iterator.shardId());
    ChangesPage page = page(group, iterator.after(), recordsMax, bytesMax);
    requireNotTrimmed(iterator.after(), page);
    if (iterator.after().slot() > page.applied()) {
      // To wait for that position would skip the writes until then.
      throw ApiException.of(
          ApiException.Kind.EXPIRED_ITERATOR,
          "The shard iterator has expired: the shard was put back to an earlier state");
    }
    StreamSpan span = span(stream, page);
    if (span == null) {
      // The partition has not been configured with the stream yet.
      return new Records(stream, group, List.of(), reissue(iterator, iterator.after(), now));
    }
    List<ChangeRecord> visible =
        page.records().stream()
            .filter(record -> record.isChange() && span.contains(record.position()))
            .toList();
    ChangePosition reached =
        page.records().isEmpty() ? iterator.after() : page.records().getLast().position();
    return new Records(
        stream,
        group,
        visible,
        isAtEnd(span, page, reached) || isLast(group, span, reached)
            ? null
            : reissue(iterator, reached, now));
  }

  /// Whether a shard is closed and has no record after the position.
  private boolean isLast(long group, StreamSpan span, ChangePosition position) {
    if (span.end() == null) {
      return false;
    }
    ChangesPage next = page(group, position, 1, BYTES_MAX);
    return position.compareTo(next.trimmed()) >= 0
        && isAtEnd(
            span, next, next.records().isEmpty() ? position : next.records().getFirst().position());
  }

  /// Returns a record's ID, which is the same for every read. See the package documentation.
  public String eventId(Records page, ChangeRecord record) {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES);
    bytes.putLong(page.group).putLong(record.position().slot()).putInt(record.position().number());
    String local = HexFormat.of().formatHex(bytes.array());
    ClusterVersion.State version = catalogue.version();
    if (!version.hasUniqueEventId(commitMillis(record))) {
      return local;
    }
    String global = page.stream.table().identity().uuid() + page.stream.settings().label() + local;
    global += details(version, record);
    return UUID.nameUUIDFromBytes(global.getBytes(UTF_8)).toString().replace("-", "");
  }

  /// Tells apart the changes that copies of a partition have at the same position. Their commit
  /// times can be equal too, if a clock was ahead when the copy was made.
  private static String details(ClusterVersion.State version, ChangeRecord record) {
    if (!version.hasDatedEventId(commitMillis(record))) {
      return "";
    }
    String dated = "/" + record.commitMicros() + "/" + checksum(record.after());
    return version.hasWholeEventId(commitMillis(record))
        ? dated + "/" + checksum(record.before()) + "/" + record.byService()
        : dated;
  }

  private static long checksum(@Nullable BinaryItem item) {
    CRC32C checksum = new CRC32C();
    checksum.update(Objects.requireNonNullElse(item, BinaryItem.EMPTY).bytes());
    return checksum.getValue();
  }

  private static long commitMillis(ChangeRecord record) {
    return TimeUnit.MICROSECONDS.toMillis(record.commitMicros());
  }

  private static ShardIterator reissue(ShardIterator iterator, ChangePosition after, long now) {
    return new ShardIterator(iterator.streamArn(), iterator.shardId(), after, now);
  }

  /// Whether a closed shard has been read to its end.
  private static boolean isAtEnd(StreamSpan span, ChangesPage page, ChangePosition reached) {
    StreamSpan.Bound end = span.end();
    return end != null
        && (reached.slot() >= end.slot()
            || (page.records().isEmpty() && page.applied() >= end.slot()));
  }

  /// Reads change records from the leader. Another replica may lag, and a removed one never catches
  /// up.
  private ChangesPage page(long group, ChangePosition after, int recordsMax, long bytesMax) {
    return router.changes(new Request.ReadChanges(group, after, recordsMax, bytesMax, true));
  }

  private static @Nullable StreamSpan span(TableStream stream, ChangesPage page) {
    return page.streams().stream()
        .filter(span -> span.settings().equals(stream.settings()))
        .findFirst()
        .orElse(null);
  }

  /// Returns the group of a shard's partition.
  private static long group(TableStream stream, String shardId) {
    long group = stream.group(shardId);
    if (group == 0) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Requested resource not found: Shard does not exist");
    }
    return group;
  }

  /// Throws if records after the given position have been trimmed.
  private static void requireNotTrimmed(ChangePosition after, ChangesPage page) {
    if (after.compareTo(page.trimmed()) < 0) {
      throw ApiException.of(
          ApiException.Kind.TRIMMED_DATA_ACCESS,
          "The records asked for are older than 24 hours and have been removed from the stream");
    }
  }

  /// Returns the start position for AFTER_SEQUENCE_NUMBER. A shard's starting sequence number may
  /// belong to a future change, which must not be skipped.
  private static ChangePosition startAfter(ChangePosition position, ChangesPage page) {
    return position.slot() > page.applied() ? before(position) : position;
  }

  private static ChangePosition position(
      @Nullable String sequenceNumber, @Nullable StreamSpan span, ChangesPage page) {
    ChangePosition position = sequenceNumber == null ? null : SequenceNumber.parse(sequenceNumber);
    if (position == null
        || span == null
        || position.compareTo(next(span.start())) < 0
        || (position.slot() > page.applied() && !position.equals(next(span.start())))) {
      throw ApiException.validation("Invalid SequenceNumber for the shard");
    }
    return position;
  }

  /// Returns the first position that belongs to a stream.
  private static ChangePosition next(StreamSpan.Bound start) {
    return new ChangePosition(start.slot() + 1, 0);
  }

  private static ChangePosition before(ChangePosition position) {
    return position.number() > 0
        ? new ChangePosition(position.slot(), position.number() - 1)
        : new ChangePosition(position.slot() - 1, Integer.MAX_VALUE);
  }
}
