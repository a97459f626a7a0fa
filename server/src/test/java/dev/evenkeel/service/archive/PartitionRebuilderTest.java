package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Silence.class)
class PartitionRebuilderTest {
  private final ObservedObjects objects = new ObservedObjects();
  private final Calls calls =
      new Calls(Calls.start(1, 1, 1, region -> region.archiveAll(objects)).region);
  private final ZonedNode node = calls.anyProcess();

  /// A table that is being deleted can accept a write after the gap that ends its log. Each replica
  /// of a restored table may read different batches, and all must omit that write.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoreOmitsAWriteAfterTheEndOfTheLog(boolean isInSameBatch) throws IOException {
    new ExportedTables(calls).createRecoverable("tab");
    calls.sleep(5 * Calls.SECOND);
    objects.isUnreachable = isInSameBatch;
    put("kept");
    StorageReplica replica =
        Objects.requireNonNull(node.storage()).replicas().stream()
            .filter(each -> each.partition().table() == tableId())
            .findFirst()
            .orElseThrow();
    long lastSlot = replica.state().appliedSlot();
    put("late");
    long seconds = node.machine().wallMicros().orElseThrow() / 1_000_000;
    objects.isUnreachable = false;
    calls.sleep(5 * Calls.SECOND);
    String timeline = objects.names(ArchiveLayout.REGIONS).getFirst().split("/", -1)[1];
    new Gap(replica.group(), lastSlot, (seconds + 1) * 1_000_000, Gap.OPEN)
        .write(new RegionArchive(objects, timeline));

    calls.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'tab','TargetTableName':'copy','RestoreDateTime':" + seconds + "}");
    calls.awaitActive("copy");

    assertThat(calls.scan("copy")).containsExactly("kept");
  }

  private long tableId() {
    return Objects.requireNonNull(node.machine().service())
        .globalTables()
        .region()
        .catalogue()
        .named("tab")
        .id();
  }

  private void put(String key) {
    calls.ok("PutItem", "{'TableName':'tab','Item':{'p':{'S':'" + key + "'}}}");
    calls.sleep(2 * Calls.SECOND);
  }
}
