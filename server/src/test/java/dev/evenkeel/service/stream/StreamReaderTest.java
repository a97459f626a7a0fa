package dev.evenkeel.service.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.OnlyReplica;
import dev.evenkeel.cluster.router.ReplicaLocator;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.memory.HeapCache;
import dev.evenkeel.replication.replica.OnePartition;
import dev.evenkeel.replication.storagenode.StreamRetention;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the time-dependent behavior of streams: iterator expiry and record retention.
final class StreamReaderTest {
  private static final long GROUP = OnePartition.TABLE.id();

  /// A partition schema with the table's stream enabled.
  private static final PartitionSchema WITH_STREAM =
      new PartitionSchema(
          1,
          List.of(),
          Tables.rich(GROUP, "tab", Table.Status.ACTIVE).derivedState().streams().current(),
          null);

  private final InMemorySystemTable items = new InMemorySystemTable();
  private final Catalogue catalogue = Catalogue.open(items);
  private final OnePartition partition;
  private final StreamReader reader;
  private final StreamRetention retention;
  private final TableStream stream;

  /// How far the reader's clock is ahead of the partition's.
  private Duration clockOffset = Duration.ZERO;

  private final Clock clock =
      new Clock() {
        @Override
        public long monotonicNanos() {
          return partition().environment().clock().monotonicNanos();
        }

        @Override
        public long wallMicros() {
          return partition().environment().clock().wallMicros() + clockOffset.toNanos() / 1_000;
        }
      };

  /// Routes all requests to the single local replica.
  private final ReplicaLocator replicas = new OnlyReplica(() -> partition().replica());

  StreamReaderTest() throws IOException {
    partition = new OnePartition();

    Table table = Tables.rich(GROUP, "tab", Table.Status.ACTIVE);
    catalogue.create(table);
    reader =
        new StreamReader(
            catalogue,
            new DeletedTables(items),
            new RequestRouter(partition.environment(), replicas),
            clock,
            () -> new TrustedTime(clock),
            TableStreams.RETENTION,
            new HeapCache(1 << 20, () -> 0),
            Epoch.FIRST);
    retention = new StreamRetention(RetentionLimits.DEFAULT);
    stream = reader.streams("tab", null).getFirst();
  }

  private OnePartition partition() {
    return partition;
  }

  @BeforeEach
  void write() {
    partition.change(new Request.Configure(GROUP, WITH_STREAM));
    for (String key : List.of("a", "b", "c")) {
      partition.put(key, "1");
    }
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private String iterator(StreamReader.Start start, @Nullable String number) {
    return reader.iterator(stream, stream.shardId(GROUP), start, number, 0).encode();
  }

  private List<ChangeRecord> all() {
    return reader
        .records(iterator(StreamReader.Start.TRIM_HORIZON, null), 1_000, StreamReader.BYTES_MAX)
        .records();
  }

  private String number(ChangePosition position) {
    return ShardSpan.all(stream, GROUP, reader.advertised(GROUP)).getFirst().numberAt(position);
  }

  private void trim(ChangePosition upTo) {
    assertThat(partition.change(new Request.TrimChanges(GROUP, upTo, 1)))
        .isInstanceOf(WriteOutcome.Applied.class);
  }

  private static void assertRejected(ApiException.Kind kind, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            ApiException.class, error -> assertThat(error.kind()).isEqualTo(kind));
  }

  @Test
  void iteratorExpiresAfterFifteenMinutes() {
    String iterator = iterator(StreamReader.Start.TRIM_HORIZON, null);
    clockOffset = Duration.ofMinutes(14);
    assertThat(reader.records(iterator, 10, StreamReader.BYTES_MAX).records()).hasSize(3);
    clockOffset = Duration.ofMinutes(16);
    assertRejected(
        ApiException.Kind.EXPIRED_ITERATOR,
        () -> reader.records(iterator, 10, StreamReader.BYTES_MAX));
  }

  @Test
  void everyOneOfManyShardsEndsWithItsLastRecord() {
    List<String> expected = new ArrayList<>();
    for (int shard = 0; shard < 40; shard++) {
      // Some shards are empty, and one is longer than a page.
      for (int i = 0; i < (shard == 20 ? 600 : shard % 4); i++) {
        partition.put("key" + i, "value" + shard);
      }
      ChangesPage page = reader.advertised(GROUP);
      ShardSpan open = ShardSpan.all(stream, GROUP, page).getLast();
      List<ChangeRecord> records =
          reader
              .records(
                  reader
                      .iterator(stream, open.id(), StreamReader.Start.TRIM_HORIZON, null, 0)
                      .encode(),
                  1_000,
                  StreamReader.BYTES_MAX)
              .records();
      partition.change(
          stream.closing(GROUP, Objects.requireNonNull(stream.span(page)).lastShard()));
      long end = ShardSpan.all(stream, GROUP, reader.advertised(GROUP)).get(shard).end();
      expected.add(
          records.isEmpty()
              ? open.numberBefore(new ChangePosition(end, 0))
              : open.numberAt(records.getLast().position()));
    }

    assertThat(reader.shards(stream, null, null, 40))
        .map(StreamReader.Shard::last)
        .isEqualTo(expected);
  }

  @Test
  void rejectsReadOfTrimmedRecords() {
    List<ChangeRecord> records = all();
    String early = iterator(StreamReader.Start.TRIM_HORIZON, null);
    String first = number(records.get(0).position());
    String second = number(records.get(1).position());
    trim(records.get(1).position());

    assertRejected(
        ApiException.Kind.TRIMMED_DATA_ACCESS,
        () -> reader.records(early, 10, StreamReader.BYTES_MAX));
    assertRejected(
        ApiException.Kind.TRIMMED_DATA_ACCESS,
        () -> iterator(StreamReader.Start.AFTER_SEQUENCE_NUMBER, first));
    assertRejected(
        ApiException.Kind.TRIMMED_DATA_ACCESS,
        () -> iterator(StreamReader.Start.AT_SEQUENCE_NUMBER, second));
    String after = iterator(StreamReader.Start.AFTER_SEQUENCE_NUMBER, second);
    assertThat(reader.records(after, 10, StreamReader.BYTES_MAX).records())
        .isEqualTo(records.subList(2, 3));
    assertThat(all()).isEqualTo(records.subList(2, 3));
    assertThat(reader.shards(stream, null, null, 9).getFirst().first()).isGreaterThan(second);
    String oldest = reader.shards(stream, null, null, 9).getFirst().first();
    String at = iterator(StreamReader.Start.AT_SEQUENCE_NUMBER, oldest);
    assertThat(reader.records(at, 10, StreamReader.BYTES_MAX).records())
        .isEqualTo(records.subList(2, 3));
  }

  @Test
  void findsRecordsByTime() {
    for (int i = 0; i < 100; i++) {
      partition.put("k" + i, "1");
    }
    trim(all().get(1).position());
    clockOffset = Duration.ofMinutes(1);
    List<ChangeRecord> records = all();
    for (ChangeRecord each : records) {
      for (long offset : new long[] {-1_000_000, 0, 1}) {
        long millis = each.commitMicros() / 1_000 + offset;
        ShardIterator at =
            reader.iterator(
                stream, stream.shardId(GROUP), StreamReader.Start.AT_TIMESTAMP, null, millis);
        assertThat(reader.records(at.encode(), 1_000, StreamReader.BYTES_MAX).records())
            .isEqualTo(records.stream().filter(it -> it.commitMicros() >= millis * 1_000).toList());
      }
    }
  }

  @Test
  void changesAtOnePositionAndTimeHaveDifferentIds() {
    StreamReader.Records page =
        reader.records(iterator(StreamReader.Start.TRIM_HORIZON, null), 2, StreamReader.BYTES_MAX);
    ChangePosition at = page.records().getFirst().position();
    var one = page.records().getFirst().after();
    var other = page.records().getLast().after();

    assertThat(
            List.of(
                new ChangeRecord(at, 1, one, null, false),
                new ChangeRecord(at, 1, one, null, true),
                new ChangeRecord(at, 1, other, null, false),
                new ChangeRecord(at, 1, other, one, false),
                new ChangeRecord(at, 1, null, one, false),
                new ChangeRecord(at, 1, null, other, false)))
        .extracting(change -> reader.eventId(page, change))
        .doesNotHaveDuplicates();
  }

  @Test
  void anIteratorFromAnUndoneHistoryIsRejected() {
    ChangePosition undone = ChangePosition.endOf(partition.replica().state().appliedSlot() + 1);
    String iterator =
        new ShardIterator(stream.arn(), stream.shardId(GROUP), undone, clock.wallMillis(), 0)
            .encode();
    assertThatThrownBy(() -> reader.records(iterator, 1, 1)).hasMessageContaining("was put back");
  }

  @Test
  void recordsAreKeptForADay() throws IOException {
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM))
        .isEqualTo(ChangePosition.START);
    setClocksAhead(TableStreams.RETENTION.minusMinutes(1));
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM))
        .isEqualTo(ChangePosition.START);
    ChangePosition last = all().getLast().position();
    setClocksAhead(TableStreams.RETENTION.plusMinutes(21));
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(last);
  }

  /// Makes two other nodes report a time, which the partition's clock then follows.
  private void setClocksAhead(Duration offset) {
    clockOffset = offset;
    // The median is computed at most ten times per second.
    Await.until(
        "the partition's clock follows its peers",
        () -> {
          partition.receiveClock(2, clock.wallMicros());
          partition.receiveClock(3, clock.wallMicros());
          return Math.abs(partition.replica().clocks().wallMillis() - clock.wallMillis()) < 1_000;
        });
  }

  @Test
  void aClockThatHasJumpedTrimsNothingUntilItIsAccepted() throws IOException {
    TrustedTime time = partition.replica().trustedTime();
    var _ = time.state();
    ChangePosition last = all().getLast().position();
    setClocksAhead(TableStreams.RETENTION.plusMinutes(21));
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM))
        .isEqualTo(ChangePosition.START);
    time.accept(Long.MAX_VALUE);
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(last);
  }

  @Test
  void retentionScanResumesWhereItStopped() throws IOException {
    StreamRetention bounded = new StreamRetention(RetentionLimits.DEFAULT, 2);
    partition.put("d", "1");
    List<ChangePosition> positions = all().stream().map(ChangeRecord::position).toList();
    setClocksAhead(TableStreams.RETENTION.plusMinutes(21));
    assertThat(bounded.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(positions.get(1));
    assertThat(bounded.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(positions.get(3));
    assertThat(bounded.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(positions.get(3));
    trim(positions.get(2));
    assertThat(bounded.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(positions.get(3));
    partition.put("e", "1");
    ChangePosition last = all().getLast().position();
    setClocksAhead(clockOffset.multipliedBy(2));
    assertThat(bounded.consumedUpTo(partition.replica(), WITH_STREAM))
        .isEqualTo(last)
        .isGreaterThan(positions.get(3));
  }

  @Test
  void clockSetBackRetainsRecords() throws IOException {
    ChangePosition last = all().getLast().position();
    setClocksAhead(TableStreams.RETENTION.plusMinutes(21));
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(last);
    setClocksAhead(Duration.ZERO);
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM))
        .isEqualTo(ChangePosition.START);
    setClocksAhead(TableStreams.RETENTION.plusMinutes(21));
    assertThat(retention.consumedUpTo(partition.replica(), WITH_STREAM)).isEqualTo(last);
  }

  @Test
  void recordsOfAStreamThatEndedAreKeptForADayToo() throws IOException {
    PartitionSchema off = new PartitionSchema(2, List.of(), null, null);
    partition.change(new Request.Configure(GROUP, off));
    assertThat(retention.consumedUpTo(partition.replica(), off)).isEqualTo(ChangePosition.START);
    setClocksAhead(TableStreams.RETENTION.plusMinutes(21));
    assertThat(retention.consumedUpTo(partition.replica(), off)).isEqualTo(ChangePosition.END);
  }

  @Test
  void shardIdContainsCreationTime() {
    long created = TableStreams.createdMillis(stream.settings().label());
    assertThat(stream.shardId(GROUP)).matches("shardId-[0-9]{20}-[0-9a-f]{8}");
    assertThat(Long.parseLong(stream.shardId(GROUP), 8, 28, 10)).isEqualTo(created);
    Table other = Tables.rich(GROUP + 1, "other", Table.Status.ACTIVE);
    assertThat(new TableStream(other, stream.settings()).shardId(0))
        .isNotEqualTo(stream.shardId(GROUP));
  }

  @Test
  void sequenceNumbersSortLikePositions() {
    List<ChangePosition> positions =
        List.of(
            ChangePosition.START,
            new ChangePosition(0, 9),
            new ChangePosition(1, 0),
            new ChangePosition(9, Integer.MAX_VALUE),
            new ChangePosition(10, 0),
            ChangePosition.END);
    List<SequenceNumber> all =
        new ArrayList<>(positions.stream().map(SequenceNumber::local).toList());
    for (ChangePosition at :
        List.of(
            ChangePosition.START,
            new ChangePosition(0, 10),
            new ChangePosition(Long.MAX_VALUE, 0))) {
      all.add(new SequenceNumber(at, true, 0xffffffffL));
      all.add(new SequenceNumber(at, false, 0));
    }
    List<String> numbers = all.stream().map(SequenceNumber::text).toList();
    assertThat(numbers).isSorted().doesNotHaveDuplicates().allMatch(each -> each.length() <= 38);
    assertThat(numbers.stream().map(BigInteger::new).toList()).isSorted();
    assertThat(numbers.stream().map(SequenceNumber::parse).toList()).isEqualTo(all);
    for (String wrong : List.of("", "1".repeat(29), "2" + "0".repeat(29), "1" + "9".repeat(29))) {
      assertThat(SequenceNumber.parse(wrong)).as(wrong).isNull();
    }
  }
}
