package dev.evenkeel.cluster.catalogue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests tables, backups and tombstones that outgrow one item, before and after finalization.
class LargeRecordsTest {
  private static final int ITEM_BYTES_MAX = 100_000;

  private final InMemorySystemTable items = new InMemorySystemTable();
  private final Catalogue catalogue = Catalogue.open(items);
  private final BackupStore backups = new BackupStore(items);
  private long nanos;
  private final UnusedPages cleaner = new UnusedPages(items, () -> nanos, RetentionLimits.DEFAULT);
  private long nextGroup = 100;

  LargeRecordsTest() {
    catalogue.create(Tables.rich(2, "abc", Table.Status.ACTIVE));
  }

  /// Splits the last partition at a key of 2 KB, and settles two of three splits.
  private Table split(Catalogue writer, int count) {
    for (int i = 0; i < count; i++) {
      long first = nextGroup += Split.CHILDREN;
      Bytes at = new Bytes(ByteBuffer.allocate(2_048).putLong(first).array());
      change(
          writer,
          now -> now.plus(new Split(now.groups().getLast(), at, first, 1, Split.State.PLANNED)));
      change(writer, now -> now.change(first, split -> split.doneAt(first)));
      if (first % 3 > 0) {
        change(writer, now -> now.change(first, split -> split.with(Split.State.SETTLED)));
      }
    }
    return writer.named("abc");
  }

  /// Leaves a record whose next write creates its first page.
  private Table fillFirstPage() {
    split(catalogue, PagedRecords.PAGE_ELEMENTS - 1);
    long first = nextGroup += Split.CHILDREN;
    Bytes at = new Bytes(ByteBuffer.allocate(2_048).putLong(first).array());
    change(
        catalogue,
        now -> now.plus(new Split(now.groups().getLast(), at, first, 1, Split.State.PLANNED)));
    change(catalogue, now -> now.change(first, split -> split.doneAt(first)));
    assertThat(pages()).isEmpty();
    return catalogue.named("abc");
  }

  private static void change(Catalogue writer, UnaryOperator<Partitioning> change) {
    writer.change("abc", table -> table.withPartitioning(2, change));
  }

  private Backup backUp(Table table, List<Partition> partitions) {
    if (backups.find("id") == null) {
      backups.add(Backup.started("id", "name", table, 1, Backup.Type.USER));
    }
    partitions.forEach(each ->
        backups.change("id", now -> now.plus(List.of(new Backup.Part(each, "at", 1, 1, 1)))));
    return requireNonNull(backups.find("id"));
  }

  private List<String> pages() {
    return items.all().stream()
        .map(SystemTable::key)
        .filter(key -> key.startsWith("page/"))
        .toList();
  }

  @Test
  void everyItemStaysSmall() {
    Table table = split(catalogue, 250);
    Backup backup = backUp(table, table.schema().partitioning().all().reversed());

    assertThat(items.all()).allMatch(item -> item.size() < 2 * ITEM_BYTES_MAX);
    assertThat(Catalogue.open(items).named("abc")).isEqualTo(table);
    assertThat(new SystemTableSnapshot(items.all()).tables()).containsExactly(table);
    assertThat(new BackupStore(items).all()).containsExactly(backup);
    assertThat(backup.state()).isEqualTo(Backup.State.AVAILABLE);
    assertThat(backup.items()).isEqualTo(251);
  }

  @Test
  void aBackupOutlivesItsTableAndNeitherLeavesPages() {
    Table table = split(catalogue, 40);
    Backup backup = backUp(table, table.schema().partitioning().all());
    catalogue.remove(table);
    catalogue.create(Tables.rich(7, "abc", Table.Status.ACTIVE));
    assertThat(new BackupStore(items).all()).containsExactly(backup);
    backups.remove("id");
    assertThat(pages()).isEmpty();
  }

  @Test
  void aPagedSplitCanStillBeSettled() {
    Partitioning before = split(catalogue, 40).schema().partitioning();
    before
        .splits()
        .forEach(each ->
            change(
                catalogue,
                now -> now.change(each.first(), split -> split.with(Split.State.SETTLED))));
    assertThat(before.retained()).isNotEmpty();
    assertThat(Catalogue.open(items).named("abc").schema().partitioning().retained()).isEmpty();
  }

  /// The first page takes three writes: the pages' ID, the page and the table's item.
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void pagingSurvivesACrashAfterAnyWrite(int writes) {
    Table table = fillFirstPage();
    crashAfter(writes);
    assertThatThrownBy(() -> catalogue.change("abc", now -> now.with(Table.Status.UPDATING)))
        .isInstanceOf(ApiException.class);

    Catalogue restarted = Catalogue.open(items);
    assertThat(restarted.named("abc").schema()).isEqualTo(table.schema());
    assertThat(split(restarted, 20)).isEqualTo(Catalogue.open(items).named("abc"));
  }

  private void cleanUpAfter(Duration time) {
    nanos += time.toNanos();
    cleaner.runOnce();
  }

  @Test
  void pagesThatACrashLeftAreDeletedAfterADay() {
    fillFirstPage();
    crashAfter(1);
    assertThatThrownBy(() -> split(catalogue, 1)).isInstanceOf(ApiException.class);
    List<String> orphans = pages();
    Table table = split(Catalogue.open(items), 1);
    Backup backup = backUp(table, table.schema().partitioning().all());
    List<String> used = pages().stream().filter(key -> !orphans.contains(key)).toList();

    cleanUpAfter(Duration.ZERO);
    cleanUpAfter(Duration.ofHours(23));
    assertThat(pages()).containsAll(orphans);
    cleanUpAfter(Duration.ofHours(2));

    assertThat(pages()).isEqualTo(used).doesNotContainAnyElementsOf(orphans);
    assertThat(Catalogue.open(items).named("abc")).isEqualTo(table);
    assertThat(new BackupStore(items).find("id")).isEqualTo(backup);
  }

  @Test
  void aWriterWhosePagesWereDeletedDuringAStallFails() {
    Table table = split(catalogue, 40);
    // Stalls between its two pages.
    items.interfere(() ->
        items.interfere(() ->
            items.interfere(() -> {
              cleanUpAfter(Duration.ZERO);
              cleanUpAfter(Duration.ofHours(25));
            })));

    assertThatThrownBy(() -> backUp(table, List.of())).hasMessageContaining("a page is missing");
    assertThat(backups.all()).isEmpty();
  }

  private void crashAfter(int writes) {
    items.interfere(writes == 0 ? items::loseResponse : () -> crashAfter(writes - 1));
  }

  @Test
  void aStaleWriterNeitherLosesSplitsNorLeavesPages() {
    split(catalogue, 20);
    Catalogue stale = Catalogue.open(items);
    split(catalogue, 20);
    Table table = split(stale, 1);
    assertThat(table.schema().partitioning().count()).isEqualTo(42);
    assertThat(Catalogue.open(items).named("abc")).isEqualTo(table);
    assertThat(pages()).hasSize(2);
  }

  @Test
  void aParentThatFinishesAfterItsChildDoesNotBlockTheBackup() {
    Table table = split(catalogue, 1);
    List<Partition> children = table.schema().partitioning().all();
    Backup backup =
        backUp(table, List.of(children.getFirst(), Partition.whole(2), children.getLast()));
    assertThat(backup.state()).isEqualTo(Backup.State.AVAILABLE);
    assertThat(backup.parts()).extracting(Backup.Part::partition).isEqualTo(children);
  }

  @Test
  void scatteredTombstonesAreSpreadOverItems() {
    Tombstones tombstones = new Tombstones(items);
    List<Long> dropped = LongStream.range(1, 100_000).map(i -> 2 * i).boxed().toList();
    tombstones.add(dropped.subList(0, 30_000));
    new Tombstones(items).add(dropped.subList(30_000, dropped.size()));

    assertThat(items.all()).allMatch(item -> item.size() < ITEM_BYTES_MAX);
    assertThat(tombstones.among(LongStream.range(1, 200_000).boxed().toList())).isEqualTo(dropped);
  }
}
