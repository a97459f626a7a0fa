package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.deletion.Mark;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests a cleaner that has read an expired backup and claimed its mark, and deletes it late.
class ExpiryFenceTest {
  private final InMemorySystemTable items = new InMemorySystemTable();
  private final BackupStore backups = new BackupStore(items);
  private final DeletionMarks marks = new DeletionMarks(items);
  private final Backup expired = add("1", 7);
  private final Stored<Backup> token = backups.records().getFirst();

  private Backup add(String id, long table) {
    Backup backup =
        Backup.started(id, id, Tables.rich(table, "t", Table.Status.ACTIVE), 0, Backup.Type.USER)
            .with(Backup.State.AVAILABLE);
    backups.add(backup);
    return backup;
  }

  private Mark mark(Mark.State state) {
    return new Mark(DeletionMarks.id(expired), "a backup", state, List.of(new Mark.Step(1, 0)));
  }

  @BeforeEach
  void claim() {
    assertThat(marks.replace(DeletionMarks.id(expired), null, mark(Mark.State.DELETING))).isTrue();
  }

  @Test
  void backupThatWasKeptAfterAnotherCleanerEndedTheClaimStays() {
    Mark waiting = mark(Mark.State.WAITING);
    assertThat(marks.replace(waiting.id(), mark(Mark.State.DELETING), waiting)).isTrue();
    assertThat(DeferredDeletion.keep(marks, waiting)).isTrue();

    assertThat(backups.expire(token)).isFalse();

    assertThat(backups.inState(Backup.State.DELETED)).isEmpty();
  }

  @Test
  void deletionOfAnotherTablesBackupDoesNotInterrupt() {
    backups.change(add("2", 9).id(), other -> other.with(Backup.State.DELETED));

    assertThat(backups.expire(token)).isTrue();

    assertThat(backups.inState(Backup.State.DELETED)).hasSize(2);
  }
}
