package dev.evenkeel.service.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.catalogue.Epoch;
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
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.memory.HeapCache;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Finds the region's streams and reads their records. Methods that read block.
public final class StreamReader {
  /// Size limit for one read, counting both images of each record. The first record may exceed it.
  public static final long BYTES_MAX = 1024 * 1024;

  private static final int SURVEY_RECORDS = 256;
  private static final long SURVEY_BYTES = 64 << 10;
  private static final int SEARCH_RECORDS = 8;
  private static final int SEARCH_FIRST_STEP = 1024;
  private static final int SEARCH_STEP_GROWTH = 16;

  private final Catalogue catalogue;
  private final DeletedTables deleted;
  private final RequestRouter router;
  private final Clock clock;
  private final Supplier<TrustedTime> trustedTime;
  private final Duration retention;

  private final HeapCache cache;
  private final int epoch;

  /// The key of the last record's position in a closed shard.
  ///
  /// @param table the table's UUID, because the databases of a process can have equal ARNs
  private record LastRecord(String table, String stream, long group, long end)
      implements HeapCache.Key<ChangePosition> {
    static LastRecord of(TableStream stream, ShardSpan shard) {
      return new LastRecord(
          stream.table().identity().uuid(), stream.settings().label(), shard.group(), shard.end());
    }

    @Override
    public long heapBytes(ChangePosition position) {
      return 2L * (table.length() + stream.length());
    }
  }

  /// @param clock the cluster's, because any process may receive an iterator that another has
  ///   issued
  public StreamReader(
      Catalogue catalogue,
      DeletedTables deleted,
      RequestRouter router,
      Clock clock,
      Supplier<TrustedTime> trustedTime,
      Duration retention,
      HeapCache cache,
      Epoch epoch) {
    this.epoch = ShardIterator.tag(epoch);
    this.cache = cache;
    this.catalogue = catalogue;
    this.deleted = deleted;
    this.router = router;
    this.clock = clock;
    this.trustedTime = trustedTime;
    this.retention = retention;
  }

  Duration retention() {
    return retention;
  }

  /// A shard as described by the API.
  ///
  /// @param parent the ID of the shard that this one continues, or null
  /// @param first a lower bound of the sequence numbers of the records that have not expired
  /// @param last the sequence number of the last record, or an upper bound if no record is left;
  ///   null while the shard is open
  public record Shard(String id, @Nullable String parent, String first, @Nullable String last) {}

  /// A page of records from one partition.
  public static final class Records {
    private final TableStream stream;
    private final long group;
    private final List<ShardSpan> shards;
    private final List<ChangeRecord> records;
    private final @Nullable ShardIterator next;

    private Records(
        TableStream stream,
        long group,
        List<ShardSpan> shards,
        List<ChangeRecord> records,
        @Nullable ShardIterator next) {
      this.stream = stream;
      this.group = group;
      this.shards = shards;
      this.records = records;
      this.next = next;
    }

    public TableStream stream() {
      return stream;
    }

    public List<ChangeRecord> records() {
      return records;
    }

    /// Returns the iterator for the next page, or null at the end of a closed shard.
    public @Nullable ShardIterator next() {
      return next;
    }

    public String shardId(ChangeRecord record) {
      return shard(record).id();
    }

    public String sequenceNumber(ChangeRecord record) {
      return shard(record).numberAt(record.position());
    }

    private ShardSpan shard(ChangeRecord record) {
      return shards.stream()
          .filter(each -> each.contains(record.position()))
          .findFirst()
          .orElseThrow();
    }
  }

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
    return !stream.settings().isHidden()
        && (catalogue.owner(table.id()) != null
            || table.derivedState().streams().metadata(stream.settings().label()).policy() == null);
  }

  /// Like [#find(String)], for a reader that was authorized while the table existed. It also finds
  /// the hidden stream of a Kinesis destination.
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
    return streams.retained(trustedTime.get().wallMillis(), retention).stream()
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
    // The shards of a partition have rising IDs, so this order can end the search early.
    SortedMap<String, Long> groups = new TreeMap<>();
    long parentGroup = parent == null ? 0 : stream.group(parent);
    for (long group : stream.groups()) {
      if (parent == null
          || group == parentGroup
          || Objects.equals(stream.parent(group), parentGroup)) {
        groups.put(stream.shardId(group), group);
      }
    }
    NavigableMap<String, Supplier<Shard>> found = new TreeMap<>();
    for (Map.Entry<String, Long> partition : groups.entrySet()) {
      if (found.size() == shardsMax && partition.getKey().compareTo(found.lastKey()) > 0) {
        break;
      }
      ChangesPage page = advertised(partition.getValue());
      for (ShardSpan shard : ShardSpan.all(stream, partition.getValue(), page)) {
        if ((after == null || shard.id().compareTo(after) > 0)
            && (parent == null || parent.equals(shard.parent()))) {
          found.put(shard.id(), () -> describe(stream, shard, page));
        }
        if (found.size() > shardsMax) {
          found.pollLastEntry();
        }
      }
    }
    return found.values().stream().map(Supplier::get).toList();
  }

  private Shard describe(TableStream stream, ShardSpan shard, ChangesPage advertised) {
    ChangePosition horizon = shard.horizon(advertised);
    if (!shard.isClosed()) {
      return new Shard(shard.id(), shard.parent(), shard.firstNumber(advertised), null);
    }
    ChangePosition end = new ChangePosition(shard.end(), 0);
    ChangePosition last =
        cache.get(LastRecord.of(stream, shard), _ -> findLast(stream, shard, horizon));
    return new Shard(
        shard.id(),
        shard.parent(),
        shard.firstNumber(advertised),
        last.compareTo(horizon) > 0 ? shard.numberAt(last) : shard.numberBefore(end));
  }

  /// Finds the last record of a closed shard, or returns `horizon` if it has none.
  ///
  /// Every page lists all shards of its partition, so a search for each of many short shards would
  /// take quadratic time. One page usually spans many such shards, and settles them all.
  private ChangePosition findLast(TableStream stream, ShardSpan shard, ChangePosition horizon) {
    ChangesPage page = page(shard.group(), horizon, SURVEY_RECORDS, SURVEY_BYTES);
    NavigableSet<ChangePosition> seen = new TreeSet<>();
    page.records().forEach(record -> seen.add(record.position()));
    for (ShardSpan later : ShardSpan.all(stream, shard.group(), page)) {
      if (later.start() > shard.start()
          && seen.ceiling(new ChangePosition(later.end(), 0)) != null) {
        cache.put(LastRecord.of(stream, later), lastBefore(later, seen, later.horizon(page)));
      }
    }
    ChangePosition found = lastBefore(shard, seen, horizon);
    return seen.isEmpty() || !seen.last().equals(found)
        ? found
        : lastMatch(shard.group(), found, shard.end(), record -> shard.contains(record.position()));
  }

  private static ChangePosition lastBefore(
      ShardSpan shard, NavigableSet<ChangePosition> seen, ChangePosition horizon) {
    @Nullable ChangePosition last = seen.lower(new ChangePosition(shard.end(), 0));
    return last == null ? horizon : last.max(horizon);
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
    // A recovery skips 2^44 slots, and halving that gap would read the page behind it 44 times. The
    // steps therefore start small.
    long step = SEARCH_FIRST_STEP;
    while (low <= high) {
      step = Math.min(step, (high - low) / 2);
      long middle = low + step;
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
        step *= SEARCH_STEP_GROWTH;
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
          "One or more parameter values were invalid: Timestamp parameter cannot be greater than the current timestamp");
    }
    long group = group(stream, shardId);
    ChangePosition after =
        switch (start) {
          case TRIM_HORIZON -> horizon(stream, group, shardId, advertised(group));
          case AT_TIMESTAMP -> {
            ChangesPage page = advertised(group);
            yield lastMatch(
                group,
                horizon(stream, group, shardId, page),
                page.applied(),
                record -> commitMillis(record) < millis);
          }
          case LATEST -> {
            ChangesPage page = advertised(group);
            yield horizon(stream, group, shardId, page).max(ChangePosition.endOf(page.applied()));
          }
          case AT_SEQUENCE_NUMBER -> startAt(stream, group, shardId, sequenceNumber, true);
          case AFTER_SEQUENCE_NUMBER -> startAt(stream, group, shardId, sequenceNumber, false);
        };
    return new ShardIterator(stream.arn(), shardId, after, clock.wallMillis(), epoch);
  }

  private static ChangePosition horizon(
      TableStream stream, long group, String shardId, ChangesPage page) {
    @Nullable ShardSpan shard = shard(stream, group, shardId, page);
    return shard == null ? page.trimmed() : shard.horizon(page);
  }

  /// Returns the position after which a reader starts at or after a sequence number.
  private ChangePosition startAt(
      TableStream stream, long group, String shardId, @Nullable String text, boolean isIncluded) {
    // A number that was advertised a moment ago may have expired since, but its record still
    // exists.
    ChangesPage page = page(group, ChangePosition.END.previous(), 1, BYTES_MAX);
    @Nullable ShardSpan shard = shard(stream, group, shardId, page);
    @Nullable SequenceNumber number = text == null ? null : SequenceNumber.parse(text);
    if (number == null || shard == null || !shard.has(number, page.applied())) {
      // Some consumers subtract one from `StartingSequenceNumber`, which AWS accepts.
      ChangesPage advertised = advertised(group);
      if (shard != null
          && new BigInteger(shard.firstNumber(advertised))
              .subtract(BigInteger.ONE)
              .toString()
              .equals(text)) {
        return shard.horizon(advertised);
      }
      throw ApiException.validation("Invalid SequenceNumber for the shard");
    }
    ChangePosition position = number.position();
    // In the older format, a starting number may belong to a future change, which must not be
    // skipped.
    boolean isAhead = isIncluded || number.isBefore() || position.slot() > page.applied();
    ChangePosition after = isAhead ? position.previous() : position;
    requireNotTrimmed(after, page);
    if (!number.isBefore() && number.partition() != SequenceNumber.LOCAL) {
      requireRecord(group, position);
    }
    return after;
  }

  /// A consumer may have read records that a recovery or an earlier copy has lost. If it simply
  /// continued, it would never learn that its own state no longer matches the table.
  private void requireRecord(long group, ChangePosition position) {
    ChangesPage page = page(group, position.previous(), 1, BYTES_MAX);
    if (position.compareTo(page.trimmed()) > 0
        && (page.records().isEmpty() || !page.records().getFirst().position().equals(position))) {
      throw ApiException.validation("Invalid SequenceNumber for the shard");
    }
  }

  /// Returns a page without records that shows where a partition's shards begin and end.
  ChangesPage advertised(long group) {
    return page(group, ChangePosition.END, 1, BYTES_MAX);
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
    if (iterator.epoch() != epoch) {
      // Its position may be in a history that was abandoned.
      throw ApiException.of(
          ApiException.Kind.EXPIRED_ITERATOR,
          "The shard iterator has expired: the cluster has been recovered or forked since");
    }
    return records(stream(iterator.streamArn()), iterator, recordsMax, bytesMax, false);
  }

  /// @param isWhole whether to read all of the partition's shards as one; see [ShardSpan#whole]
  Records records(
      TableStream stream, ShardIterator iterator, int recordsMax, long bytesMax, boolean isWhole) {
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
    @Nullable StreamSpan span = stream.span(page);
    @Nullable ShardSpan shard =
        isWhole && span != null
            ? ShardSpan.whole(stream, group, span)
            : shard(stream, group, iterator.shardId(), page);
    if (shard == null) {
      return new Records(
          stream, group, List.of(), List.of(), reissue(iterator, iterator.after(), now));
    }
    List<ChangeRecord> visible =
        page.records().stream()
            .filter(record -> record.isChange() && shard.contains(record.position()))
            .toList();
    ChangePosition reached =
        page.records().isEmpty() ? iterator.after() : page.records().getLast().position();
    return new Records(
        stream,
        group,
        isWhole ? ShardSpan.all(stream, group, page) : List.of(shard),
        visible,
        isAtEnd(shard, page, reached) || isLast(shard, reached)
            ? null
            : reissue(iterator, reached, now));
  }

  /// Whether a shard is closed and has no record after the position.
  private boolean isLast(ShardSpan shard, ChangePosition position) {
    if (!shard.isClosed()) {
      return false;
    }
    ChangesPage next = page(shard.group(), position, 1, BYTES_MAX);
    return position.compareTo(next.trimmed()) >= 0
        && isAtEnd(
            shard,
            next,
            next.records().isEmpty() ? position : next.records().getFirst().position());
  }

  /// Returns a record's ID, which is the same for every read. See the package documentation.
  public String eventId(Records page, ChangeRecord record) {
    return eventUuid(page, record).toString().replace("-", "");
  }

  /// Returns a record's globally unique ID.
  public UUID eventUuid(Records page, ChangeRecord record) {
    String global =
        page.stream.table().identity().uuid()
            + page.stream.settings().label()
            + localEventId(page, record)
            + details(record);
    return UUID.nameUUIDFromBytes(global.getBytes(UTF_8));
  }

  private static String localEventId(Records page, ChangeRecord record) {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES);
    bytes.putLong(page.group).putLong(record.position().slot()).putInt(record.position().number());
    return HexFormat.of().formatHex(bytes.array());
  }

  /// Tells apart the changes that copies of a partition have at the same position. Their commit
  /// times can be equal too, if a clock was ahead when the copy was made.
  private static String details(ChangeRecord record) {
    return "/"
        + record.commitMicros()
        + "/"
        + checksum(record.after())
        + "/"
        + checksum(record.before())
        + "/"
        + record.byService();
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
    return new ShardIterator(
        iterator.streamArn(), iterator.shardId(), after, now, iterator.epoch());
  }

  /// Whether a closed shard has been read to its end.
  private static boolean isAtEnd(ShardSpan shard, ChangesPage page, ChangePosition reached) {
    return reached.slot() >= shard.end()
        || (page.records().isEmpty() && page.applied() >= shard.end());
  }

  /// Reads change records from the leader. Another replica may lag, and a removed one never catches
  /// up.
  private ChangesPage page(long group, ChangePosition after, int recordsMax, long bytesMax) {
    return router.changes(new Request.ReadChanges(group, after, recordsMax, bytesMax, true));
  }

  /// Returns null for the first shard of a partition that has not been configured with the stream.
  private static @Nullable ShardSpan shard(
      TableStream stream, long group, String shardId, ChangesPage page) {
    if (stream.span(page) == null && shardId.equals(stream.shardId(group))) {
      return null;
    }
    return ShardSpan.all(stream, group, page).stream()
        .filter(shard -> shard.id().equals(shardId))
        .findFirst()
        .orElseThrow(StreamReader::shardNotFound);
  }

  /// Returns the group of a shard's partition.
  static long group(TableStream stream, String shardId) {
    long group = stream.group(shardId);
    if (group == 0) {
      throw shardNotFound();
    }
    return group;
  }

  private static ApiException shardNotFound() {
    return ApiException.of(
        ApiException.Kind.RESOURCE_NOT_FOUND, "Requested resource not found: Shard does not exist");
  }

  /// Throws if records after the given position have been trimmed.
  private static void requireNotTrimmed(ChangePosition after, ChangesPage page) {
    if (after.compareTo(page.trimmed()) < 0) {
      throw ApiException.of(
          ApiException.Kind.TRIMMED_DATA_ACCESS,
          "The records asked for are older than 24 hours and have been removed from the stream");
    }
  }
}
