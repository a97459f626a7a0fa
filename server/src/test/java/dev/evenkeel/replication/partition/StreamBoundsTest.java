package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.replication.replica.OnePartition;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests where streams start and end in a partition's log, and how they are trimmed.
class StreamBoundsTest {
  private static final StreamSettings FIRST = stream("2026-01-01T00:00:00.000");
  private static final StreamSettings SECOND = stream("2026-01-02T00:00:00.000");

  private final OnePartition partition;

  StreamBoundsTest() throws IOException {
    partition = new OnePartition();
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private static StreamSettings stream(String label) {
    return new StreamSettings(label, StreamSettings.View.NEW_IMAGE);
  }

  private void configure(long generation, @Nullable StreamSettings stream) {
    partition.change(
        new Request.Configure(
            OnePartition.TABLE.id(), new PartitionSchema(generation, List.of(), stream, null)));
  }

  private static List<String> streamKeys(ChangesPage page, StreamSettings stream) {
    StreamSpan span =
        page.streams().stream().filter(each -> each.settings().equals(stream)).findFirst().get();
    return page.records().stream()
        .filter(record -> record.position().slot() > span.start().slot())
        .filter(record -> span.end() == null || record.position().slot() < span.end().slot())
        .map(record -> String.valueOf(Objects.requireNonNull(record.after()).get("pk")))
        .toList();
  }

  /// A partition is retired when its table is deleted.
  @Test
  void retiredPartitionKeepsStreamRecordsButNoItems() {
    configure(1, FIRST);
    partition.put("a", "1");
    partition.put("b", "1");
    long group = OnePartition.TABLE.id();
    for (int i = 0; i < 2; i++) {
      assertThat(partition.change(new Request.Retire(group)))
          .isInstanceOf(WriteOutcome.Applied.class);
    }
    ChangesPage page = partition.page(ChangePosition.START);
    assertThat(streamKeys(page, FIRST)).hasSize(2);
    assertThat(page.streams()).singleElement().extracting(StreamSpan::end).isNotNull();
    assertThat(partition.replica().state().totals().pair(0)).isEqualTo(Total.NONE);
    assertThat(partition.replica().schema()).isEqualTo(PartitionSchema.RETIRED);
    assertThat(partition.put("c", "1"))
        .isInstanceOfSatisfying(
            WriteOutcome.Rejected.class,
            rejected ->
                assertThat(rejected.error().kind())
                    .isEqualTo(ApiException.Kind.RESOURCE_NOT_FOUND));
    assertThat(partition.multiRead(new Request.ReadItems(group, List.of(new byte[1]))))
        .isInstanceOf(NotLeader.class);
  }

  @Test
  void eachStreamHasTheChangesMadeWhileItWasEnabled() {
    configure(1, FIRST);
    partition.put("a", "1");
    partition.put("b", "1");
    configure(2, null);
    partition.put("c", "1");
    configure(3, SECOND);
    partition.put("d", "1");

    ChangesPage page = partition.page(ChangePosition.START);
    assertThat(page.streams()).extracting(StreamSpan::settings).containsExactly(FIRST, SECOND);
    assertThat(page.streams().getFirst().end()).isNotNull();
    assertThat(page.streams().getLast().end()).isNull();
    assertThat(streamKeys(page, FIRST)).containsExactly("S[value=a]", "S[value=b]");
    assertThat(streamKeys(page, SECOND)).containsExactly("S[value=d]");
    assertThat(page.applied()).isGreaterThanOrEqualTo(page.records().getLast().position().slot());
  }

  @Test
  void replacingAStreamEndsTheOldOne() {
    configure(1, FIRST);
    partition.put("a", "1");
    configure(2, SECOND);
    partition.put("b", "1");

    ChangesPage page = partition.page(ChangePosition.START);
    StreamSpan first = page.streams().getFirst();
    assertThat(first.end()).isEqualTo(page.streams().getLast().start());
    assertThat(streamKeys(page, FIRST)).containsExactly("S[value=a]");
    assertThat(streamKeys(page, SECOND)).containsExactly("S[value=b]");
  }

  @Test
  void streamContinuesAcrossSchemaGenerations() {
    configure(1, FIRST);
    partition.put("a", "1");
    configure(2, FIRST);
    partition.put("b", "1");
    ChangesPage page = partition.page(ChangePosition.START);
    assertThat(page.streams()).hasSize(1);
    assertThat(streamKeys(page, FIRST)).containsExactly("S[value=a]", "S[value=b]");
  }

  @Test
  void trimPositionIsReportedAndNeverDecreases() {
    configure(1, FIRST);
    partition.put("a", "1");
    partition.put("b", "1");
    List<ChangeRecord> records = partition.page(ChangePosition.START).records();
    assertThat(partition.page(ChangePosition.START).trimmed()).isEqualTo(ChangePosition.START);
    trim(records.get(1).position());
    trim(records.get(0).position());
    ChangesPage page = partition.page(ChangePosition.START);
    assertThat(page.trimmed()).isEqualTo(records.get(1).position());
    assertThat(page.records()).isEmpty();
    assertThat(page.streams()).hasSize(1);
  }

  @Test
  void endedStreamIsDeletedOnceTrimmedPastItsEnd() {
    configure(1, FIRST);
    partition.put("a", "1");
    configure(2, SECOND);
    partition.put("b", "1");
    trim(partition.page(ChangePosition.START).records().getLast().position());
    assertThat(partition.page(ChangePosition.START).streams())
        .extracting(StreamSpan::settings)
        .containsExactly(SECOND);
  }

  private void trim(ChangePosition upTo) {
    long generation = partition.replica().schema().generation();
    assertThat(partition.change(new Request.TrimChanges(OnePartition.TABLE.id(), upTo, generation)))
        .isInstanceOf(WriteOutcome.Applied.class);
  }

  private static Request.CloseShard closing(long millis) {
    return new Request.CloseShard(OnePartition.TABLE.id(), FIRST.label(), millis);
  }

  private StreamSpan span() {
    return partition.page(ChangePosition.START).streams().getFirst();
  }

  /// The time in each ID is far ahead of the clock, so all attempts would store the same key.
  @Test
  void concurrentRequestsCloseAShardOnce() {
    configure(1, FIRST);
    long millis = Long.MAX_VALUE / 2;
    for (int round = 0; round < 20; round++) {
      long before = partition.replica().state().appliedSlot();
      long deadline = partition.environment().clock().monotonicNanos() + Request.DEADLINE.toNanos();
      List<CompletableFuture<WriteOutcome>> outcomes =
          Stream.generate(CompletableFuture<WriteOutcome>::new).limit(10).toList();
      for (CompletableFuture<WriteOutcome> outcome : outcomes) {
        partition.replica().change(closing(millis + round), deadline, outcome::complete);
      }
      outcomes.forEach(CompletableFuture::join);
      assertThat(span().lastShard())
          .isEqualTo(
              new StreamSpan.ShardStart(
                  before + 1, millis + round + 1, round == 0 ? 0 : millis + round));
    }
  }

  @Test
  void shardsAreLimitedUntilTheOldestAreTrimmed() {
    configure(1, FIRST);
    WriteOutcome outcome;
    do {
      outcome = partition.change(closing(span().lastShard().millis()));
    } while (outcome instanceof WriteOutcome.Applied && span().shards().size() <= 1_000);
    assertThat(outcome).isInstanceOf(WriteOutcome.Rejected.class);
    List<StreamSpan.ShardStart> all = span().shards();
    partition.change(
        new Request.TrimChanges(
            OnePartition.TABLE.id(), ChangePosition.endOf(all.get(10).slot()), 1));
    assertThat(span().shards()).isEqualTo(all.subList(10, 1_000));
    assertThat(partition.change(closing(span().lastShard().millis())))
        .isInstanceOf(WriteOutcome.Applied.class);
  }
}
