package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import org.junit.jupiter.api.Test;

/// Tests the final backup of a deleted table, which every node tries to create.
class FinalBackupTest {
  private final InMemorySystemTable items = new InMemorySystemTable();
  private final BackupStore backups = new BackupStore(items);
  private final Table table = Tables.rich(7, "orders", Table.Status.DELETING);

  @Test
  void concurrentNodesCreateOneBackup() {
    items.interfere(() -> new BackupStore(items).addFinalBackup(table, 1_001));

    backups.addFinalBackup(table, 1_000);
    backups.addFinalBackup(table, 1_002);

    assertThat(backups.all()).map(Backup::createdMillis).containsExactly(1_001L);
  }

  @Test
  void removalLeavesNoSystemItems() {
    backups.addFinalBackup(table, 1_000);

    backups.remove(backups.all().getFirst().id());

    assertThat(items.all()).isEmpty();
  }

  /// A restored region inherits the lost region's backups, whose table IDs may collide with its
  /// own.
  @Test
  void isNotConfusedWithInheritedBackup() {
    backups.add(Backup.started("inherited", "last", table, 500, Backup.Type.SYSTEM));
    backups.addFinalBackup(table, 1_000);

    backups.remove("inherited");
    backups.addFinalBackup(table, 2_000);

    assertThat(backups.all()).map(Backup::createdMillis).containsExactly(1_000L);
  }
}
