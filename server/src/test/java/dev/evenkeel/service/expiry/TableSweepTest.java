package dev.evenkeel.service.expiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.OnlyReplica;
import dev.evenkeel.cluster.router.ReplicaLocator;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.OnePartition;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Runs against a partition that has no background sweeper.
final class TableSweepTest {
  private static final long GROUP = OnePartition.TABLE.id();

  private final OnePartition partition = new OnePartition();
  private final Catalogue catalogue = Catalogue.open(new InMemorySystemTable());
  private final TableSweep sweep;
  private final long now;

  private final ReplicaLocator replicas = new OnlyReplica(() -> partition.replica());

  TableSweepTest() throws IOException {
    Table rich = Tables.rich(GROUP, "tab", Table.Status.ACTIVE);
    Table.Identity identity =
        new Table.Identity(
            OnePartition.TABLE,
            rich.identity().uuid(),
            rich.arn(),
            rich.identity().createdMillis());
    catalogue.create(
        new Table(
                identity,
                List.of(OnePartition.TABLE.keys().partition()),
                rich.settings(),
                rich.derivedState(),
                rich.tags(),
                rich.policy(),
                rich.status())
            .withDerivedState(d -> d.withExpiry(new Expiry("until", Expiry.Status.ENABLED))));
    partition.change(
        new Request.Configure(GROUP, new PartitionSchema(1, List.of(), null, "until")));
    sweep =
        new TableSweep(
            catalogue,
            new RequestRouter(partition.environment(), replicas),
            partition.environment());
    now = partition.environment().clock().wallMicros() / 1_000_000;
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private void put(String key, @Nullable AttributeValue expiresAt, int bytes) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put("pk", new AttributeValue.S(key));
    item.put("filler", new AttributeValue.S("x".repeat(bytes)));
    if (expiresAt != null) {
      item.put("until", expiresAt);
    }
    ItemWrite write =
        new ItemWrite(
            OnePartition.TABLE,
            new AttributeValue.S(key),
            null,
            null,
            new ItemWrite.Change.Put(BinaryItem.of(item)));
    assertThat(partition.change(new Request.Write(GROUP, write)))
        .isInstanceOf(WriteOutcome.Applied.class);
  }

  @Test
  void deletesAndCountsExpiredItems() {
    put("past", AttributeValue.N.of(now - 1), 1);
    put("long past", AttributeValue.N.of(now - Duration.ofDays(400).toSeconds()), 1);
    put("future", AttributeValue.N.of(now + 3_600), 1);
    put("too long past", AttributeValue.N.of(now - Duration.ofDays(3_000).toSeconds()), 1);
    put("text", new AttributeValue.S(Long.toString(now - 1)), 1);
    put("never", null, 1);
    assertThat(sweep.run("tab")).isEqualTo(2);
    assertThat(sweep.run("tab")).isZero();
    put("past", AttributeValue.N.of(now - 1), 1);
    assertThat(sweep.run("tab")).isEqualTo(1);
  }

  @Test
  void sweepsAllPages() {
    int items = 3 * Limits.PAGE_BYTES_MAX / 100_000;
    for (int i = 0; i < items; i++) {
      put("item-" + i, AttributeValue.N.of(now - 1), 100_000);
    }
    assertThat(sweep.run("tab")).isEqualTo(items);
  }

  private void setPeerClocks(long wallMicros) {
    partition.receiveClock(2, wallMicros);
    partition.receiveClock(3, wallMicros);
  }

  @Test
  void backgroundSweeperFollowsTheClocksOfTheMajority() {
    Telemetry telemetry = new Telemetry();
    ExpirySweeper sweeper =
        new ExpirySweeper(
            partition.environment(),
            telemetry,
            new LocalNodes(List.of(partition.node())),
            catalogue,
            new BackgroundScheduler(partition.environment(), telemetry, () -> false),
            () -> Duration.ZERO,
            _ -> false,
            () -> false,
            false);
    put("past", AttributeValue.N.of(now - 1), 1);
    setPeerClocks((now - Duration.ofDays(1).toSeconds()) * 1_000_000);
    sweeper.runOnce();
    assertThat(telemetry.probes().count("expiry.item-deleted")).isZero();
    Await.until(
        "the item is deleted",
        () -> {
          setPeerClocks(now * 1_000_000);
          sweeper.runOnce();
          return telemetry.probes().count("expiry.item-deleted") == 1;
        });
  }

  @Test
  void rejectsTableWithoutTtl() {
    catalogue.change("tab", table -> table.withDerivedState(d -> d.withExpiry(null)));
    assertThatThrownBy(() -> sweep.run("tab"))
        .isInstanceOf(ApiException.class)
        .hasMessage("time to live is not enabled on table tab");
    assertThatThrownBy(() -> sweep.run("tub"))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("Table: tub not found");
  }
}
