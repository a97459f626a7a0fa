package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Job.State;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.ManualEnvironment;
import org.junit.jupiter.api.Test;

class JobSourceTest {
  private final InMemorySystemTable items = new InMemorySystemTable();

  @Test
  void jobFromAnotherNodeIsCachedAfterRead() {
    Clock clock = new ManualEnvironment().clock();
    JobSource source = new JobStore(items, clock, 30);
    new JobStore(items, clock, 30).add(Job.Kind.DRAIN, Subject.node(4), 9, "why");
    JobStatus expected =
        new JobStatus(1, "drain", Subject.node(4), State.RUNNING, 0, 9, clock.wallMillis(), "why");

    assertThat(source.cachedJobs()).isEmpty();
    assertThat(source.jobs()).containsExactly(expected);
    assertThat(source.cachedJobs()).containsExactly(expected);
  }

  @Test
  void backupIsListedUntilItEnds() {
    BackupStore backups = new BackupStore(items);
    Table table = Tables.rich(7, "orders", Table.Status.ACTIVE);
    backups.add(Backup.started("id", "nightly", table, 500, Backup.Type.USER));
    assertThat(backups.jobs()).containsExactly(backup(table, State.RUNNING, "nightly"));

    backups.change("id", backup -> backup.stalled("disk full"));
    assertThat(backups.jobs()).containsExactly(backup(table, State.WAITING, "disk full"));

    backups.change("id", backup -> backup.with(Backup.State.DELETED));
    assertThat(backups.jobs()).isEmpty();
  }

  private static JobStatus backup(Table table, State state, String reason) {
    int partitions = table.schema().partitioning().count();
    return new JobStatus(7, "backup", Subject.table("orders"), state, 0, partitions, 500, reason)
        .with(new JobStatus.Amount("id", 0, 0, 7));
  }
}
