package dev.evenkeel.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Table;
import dev.evenkeel.router.InMemorySystemTable;
import dev.evenkeel.router.Tables;
import org.junit.jupiter.api.Test;

/// Tests the final backup of a deleted table, which every node tries to create.
class LastBackupTest {
  private final InMemorySystemTable items = new InMemorySystemTable();
  private final Backups backups = new Backups(items);
  private final Table table = Tables.rich(7, "orders", Table.Status.DELETING);

  @Test
  void isOneHoweverManyNodesAddItAtOnce() {
    items.interfere(() -> new Backups(items).addLast(table, 1_001));

    backups.addLast(table, 1_000);
    backups.addLast(table, 1_002);

    assertThat(backups.all()).map(Backup::createdMillis).containsExactly(1_001L);
  }

  @Test
  void leavesNothingInTheCatalogueWhenItIsForgotten() {
    backups.addLast(table, 1_000);

    backups.forget(backups.all().getFirst().id());

    assertThat(items.all()).isEmpty();
  }

  /// A restored region inherits the lost region's backups, whose table IDs may collide with its
  /// own.
  @Test
  void isNotTakenForThatOfAnotherRegion() {
    backups.add(Backup.begun("inherited", "last", table, 500, Backup.Type.SYSTEM));
    backups.addLast(table, 1_000);

    backups.forget("inherited");
    backups.addLast(table, 2_000);

    assertThat(backups.all()).map(Backup::createdMillis).containsExactly(1_000L);
  }
}
