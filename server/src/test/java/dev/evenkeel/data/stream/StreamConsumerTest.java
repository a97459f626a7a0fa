package dev.evenkeel.data.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.ApiException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Runs the consumer against a stream that is as irregular as AWS documents.
class StreamConsumerTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final Map<String, Position> stored = new HashMap<>();
  private final Map<String, ShardReader<Integer>> readers = new LinkedHashMap<>();
  private final List<Integer> received = new ArrayList<>();
  private final List<String> losses = new ArrayList<>();
  private IrregularStream stream = new IrregularStream(0);
  private StreamConsumer<Integer> consumer = restart();
  private boolean stopsOnLoss;
  private long now;

  @Test
  void everyRecordArrivesInOrderThroughRolloversRestartsAndLateListings() throws Exception {
    for (int seed = 0; seed < 200; seed++) {
      stream = new IrregularStream(seed);
      stored.clear();
      received.clear();
      restart().beginAtOldest(false);
      stream.isIrregular = true;
      Random random = new Random(seed);
      for (int step = 0; step < 300; step++) {
        switch (random.nextInt(12)) {
          case 0 -> stream.rollOver();
          case 1 -> restart();
          case 2 -> now += Duration.ofMinutes(16).toMillis();
          case 3, 4, 5 -> poll(1);
          default -> stream.write();
        }
      }
      poll(500);

      assertThat(received).as("seed " + seed).isEqualTo(numbers(0, stream.written));
      assertThat(losses).isEmpty();
    }
  }

  @Test
  void latestSkipsEarlierRecordsAndShards() throws Exception {
    stream.write();
    stream.rollOver();
    stream.write();
    consumer.beginAtLatest();
    stream.write();
    stream.rollOver();
    stream.write();
    poll(10);

    assertThat(received).containsExactly(2, 3);
  }

  @Test
  void aRestartBeforeTheFirstRecordRepeatsOnlyTheOpenShard() throws Exception {
    stream.write();
    stream.rollOver();
    stream.write();
    consumer.beginAtLatest();
    stream.write();
    restart();
    poll(10);

    assertThat(received).containsExactly(1, 2);
  }

  @Test
  void aParentThatExpiredBeforeTheBeginningIsNoLoss() throws Exception {
    stream.write();
    stream.rollOver();
    now += DAY.toMillis() + 1;
    stream.write();
    consumer.beginAtOldest(false);
    poll(10);

    assertThat(received).containsExactly(1);
    assertThat(losses).isEmpty();
  }

  @Test
  void trimmedRecordsStopAConsumerThatRejectsLosses() throws Exception {
    stopsOnLoss = true;
    consumer.beginAtOldest(false);
    stream.write();
    poll(1);
    stream.write();
    now += 2 * DAY.toMillis();
    stream.write();

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> poll(10)).hasMessageContaining("of shard-0 were trimmed");
    }
    assertThat(received).containsExactly(0);
  }

  @Test
  void aLossBeforeTheFirstRecordIsReported() throws Exception {
    consumer.beginAtLatest();
    stream.write();
    now += 2 * DAY.toMillis();
    stream.write();
    restart();
    poll(10);

    assertThat(losses).singleElement().asString().contains("may have been trimmed");
    assertThat(received).containsExactly(1);
  }

  @Test
  void aShardThatStaysEmptyForDaysIsNoLoss() throws Exception {
    consumer.beginAtLatest();
    for (int minutes = 0; minutes < 3 * DAY.toMinutes(); minutes++) {
      now += 60_000;
      poll(1);
    }
    restart();
    stream.write();
    poll(10);

    assertThat(losses).isEmpty();
    assertThat(received).containsExactly(0);
  }

  @Test
  void shardsThatExpireUnreadAreReported() throws Exception {
    consumer.beginAtOldest(false);
    stream.rollOver();
    stream.write();
    stream.rollOver();
    now += 2 * DAY.toMillis();
    stream.write();
    poll(10);

    assertThat(losses).singleElement().asString().contains("shard-1 may have expired");
    assertThat(received).containsExactly(1);
  }

  @Test
  void positionsKeepTheirStoredForm() {
    List<String> texts = List.of("oldest:5", "at:100", "after:100", "finished:");

    assertThat(texts.stream().map(Position::decode))
        .containsExactly(
            new Position.Oldest(5),
            new Position.At("100"),
            new Position.After("100"),
            new Position.Finished())
        .map(Position::encode)
        .isEqualTo(texts);
    assertThatThrownBy(() -> Position.decode("100")).hasMessageContaining("invalid");
  }

  private static List<Integer> numbers(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  private void poll(int rounds) throws IOException, InterruptedException {
    for (int round = 0; round < rounds; round++) {
      for (String shard : consumer.readable()) {
        ShardReader<Integer> reader =
            readers.computeIfAbsent(
                shard, id -> consumer.open(id, stored.getOrDefault(id, new Position.Finished())));
        received.addAll(reader.read(3));
        stored.put(shard, reader.position());
      }
    }
  }

  private StreamConsumer<Integer> restart() {
    readers.clear();
    Checkpoints checkpoints =
        new Checkpoints() {
          @Override
          public @Nullable Position get(String shardId) {
            return stored.get(shardId);
          }

          @Override
          public void putIfAbsent(String shardId, Position position) {
            stored.putIfAbsent(shardId, position);
          }

          @Override
          public void finish(String shardId) {
            stored.put(shardId, new Position.Finished());
          }
        };
    consumer = new StreamConsumer<>(stream, checkpoints, this::onLoss, () -> now);
    return consumer;
  }

  private void onLoss(String message) throws IOException {
    if (stopsOnLoss) {
      throw new IOException(message);
    }
    losses.add(message);
  }

  /// A chain of shards. Each record is its own sequence number.
  private final class IrregularStream implements StreamSource<Integer> {
    private final Random random;
    private final List<Long> writtenAt = new ArrayList<>();
    private final List<Integer> starts = new ArrayList<>(List.of(0));
    private final List<Long> closedAt = new ArrayList<>();
    private int written;

    /// Whether listings omit shards, and pages are empty although records follow.
    private boolean isIrregular;

    IrregularStream(int seed) {
      random = new Random(~seed);
    }

    void write() {
      writtenAt.add(now);
      written++;
    }

    void rollOver() {
      starts.add(written);
      closedAt.add(now);
    }

    @Override
    public List<Shard> shards() {
      List<Shard> shards = new ArrayList<>();
      for (int i = starts.size() - 1; i >= 0; i--) {
        if (!isGone(i) && !(isIrregular && random.nextInt(4) == 0)) {
          String parent = i == 0 ? null : "shard-" + (i - 1);
          shards.add(new Shard("shard-" + i, parent, "" + starts.get(i), i < closedAt.size()));
        }
      }
      return shards;
    }

    @Override
    public String iterator(String shardId, @Nullable Position position) {
      int shard = Integer.parseInt(shardId.substring("shard-".length()));
      int next =
          switch (position) {
            case null -> end(shard);
            case Position.Oldest _ ->
                IntStream.range(starts.get(shard), end(shard))
                    .filter(record -> !isTrimmed(record))
                    .findFirst()
                    .orElse(end(shard));
            case Position.At(String number) -> Integer.parseInt(number);
            case Position.After(String number) -> Integer.parseInt(number) + 1;
            case Position.Finished _ -> throw new AssertionError();
          };
      check(shard, next);
      return shard + " " + next + " " + now;
    }

    @Override
    public Page<Integer> records(String iterator, int limit) {
      String[] parts = iterator.split(" ", -1);
      if (now - Long.parseLong(parts[2]) > Duration.ofMinutes(15).toMillis()) {
        throw ApiException.of(ApiException.Kind.EXPIRED_ITERATOR, "expired");
      }
      int shard = Integer.parseInt(parts[0]);
      int from = Integer.parseInt(parts[1]);
      check(shard, from);
      int to = isIrregular && random.nextBoolean() ? from : Math.min(from + limit, end(shard));
      boolean isLast = shard < closedAt.size() && to == end(shard);
      return new Page<>(numbers(from, to), isLast ? null : shard + " " + to + " " + now);
    }

    @Override
    public String sequenceNumber(Integer record) {
      return record.toString();
    }

    private void check(int shard, int next) {
      if (isGone(shard)) {
        throw ApiException.of(ApiException.Kind.RESOURCE_NOT_FOUND, "no such shard");
      }
      if (next < end(shard) && isTrimmed(next)) {
        throw ApiException.of(ApiException.Kind.TRIMMED_DATA_ACCESS, "trimmed");
      }
    }

    private int end(int shard) {
      return shard < closedAt.size() ? starts.get(shard + 1) : written;
    }

    private boolean isTrimmed(int record) {
      return now - writtenAt.get(record) > DAY.toMillis();
    }

    private boolean isGone(int shard) {
      return shard < closedAt.size() && now - closedAt.get(shard) > DAY.toMillis();
    }
  }
}
