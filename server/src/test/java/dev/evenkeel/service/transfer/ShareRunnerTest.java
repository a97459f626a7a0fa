package dev.evenkeel.service.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.format.TextFormats;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.SteppedClock;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.OnePartition;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.service.archive.ArchiveContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the last stage of an import.
class ShareRunnerTest {
  private final InMemorySystemTable items = new InMemorySystemTable();
  private final TransferStore transfers =
      new TransferStore(items, Duration.ofHours(8), () -> new TrustedTime(new SteppedClock()));

  @Test
  void staleCatalogueDoesNotEndAnImportBeforeItsTableIsLoaded() throws IOException {
    try (OnePartition partition = new OnePartition()) {
      ShareRunner runner =
          new ShareRunner(context(partition), _ -> null, new TextFormats(), unusedBulk());
      Catalogue ofOtherNode = Catalogue.open(items);
      Table table = Tables.rich(7, "tab", Table.Status.CREATING);
      ofOtherNode.create(table);
      Transfer.Import spec =
          new Transfer.Import(
              "bucket", "", Transfer.Format.CSV, Transfer.Compression.NONE, ',', List.of());
      TransferState loading = TransferState.first(TransferState.Stage.LOAD);
      Transfer transfer = new Transfer("id", table.id(), "arn", "uuid", "{}", "", spec, 1, loading);
      transfers.add(transfer);

      runner.run(transfer, 0, 0, () -> false);
      assertThat(transfers.all()).as("while the table is loading").containsExactly(transfer);

      assertThat(ofOtherNode.replace(table, table.with(Table.Status.ACTIVE))).isTrue();
      runner.run(transfer, 0, 0, () -> false);
      assertThat(transfers.all().getFirst().isRunning()).isFalse();
    }
  }

  @SuppressWarnings("NullAway") // An import does not use it.
  private static BulkContext unusedBulk() {
    return new BulkContext(null, null);
  }

  @SuppressWarnings("NullAway") // The last stage does not use the archive.
  private ArchiveContext context(OnePartition partition) {
    return new ArchiveContext(
        partition.environment(),
        new Telemetry(),
        1,
        new LocalNodes(List.of(partition.node())),
        Catalogue.open(items),
        new BackupStore(items),
        transfers,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        () -> true,
        () -> false,
        null,
        null);
  }
}
