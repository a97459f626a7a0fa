package dev.evenkeel.conformance.released;

import static dev.evenkeel.conformance.Values.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.conformance.Clients;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.applicationautoscaling.ApplicationAutoScalingClient;
import software.amazon.awssdk.services.applicationautoscaling.model.ScalableTarget;
import software.amazon.awssdk.services.applicationautoscaling.model.ServiceNamespace;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BackupSummary;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoveryStatus;
import software.amazon.awssdk.services.dynamodb.model.ReplicationGroupUpdate;
import software.amazon.awssdk.services.dynamodb.waiters.DynamoDbWaiter;

/// Checks the split table, backup, archived log and auto scaling target of released versions.
///
/// Each release wrote 300 parcels, and split their table three times while doing so. It then
/// created a backup, waited two seconds and marked 50 parcels as delivered.
@Timeout(120)
@Tag("extended")
final class ReleasedPartitionsTest {
  static final String PARCELS = "parcels";
  private static final int SENT = 300;
  private static final int DELIVERED = 50;

  @TempDir Path home;

  private static Stream<Archive> partitioned() throws IOException {
    return Archive.all().stream().filter(Archive::isPartitioned);
  }

  /// Only the three-process clusters ran with `--archive`, which disaster recovery requires.
  static Stream<Archive> recoverable() throws IOException {
    return partitioned().filter(archive -> archive.form() == Form.NODES);
  }

  /// [ReleasedDataTest] calls this on the clusters that it starts, which saves a second start.
  static void assertSplitTableIsIntactAndRestorable(ReleasedRegion region, DynamoDbClient ddb) {
    assertParcels(ddb, PARCELS, DELIVERED);
    assertRecoveryEnabled(ddb);
    assertAutoScaling(region.endpoint());

    String backup = backup(ddb).backupArn();
    ddb.restoreTableFromBackup(r -> r.backupArn(backup).targetTableName("from-backup"));
    assertParcels(ddb, "from-backup", 0);

    // This restore combines the release's snapshots and log with the current version's log.
    ddb.putItem(r -> r.tableName(PARCELS).item(parcel(DELIVERED, "delivered")));
    ddb.restoreTableToPointInTime(
        r -> r.sourceTableName(PARCELS).targetTableName("latest").useLatestRestorableTime(true));
    assertParcels(ddb, "latest", DELIVERED + 1);
  }

  @Test
  @Execution(CONCURRENT)
  void aReleasedTableBecomesGlobal() throws Exception {
    Archive archive =
        partitioned().filter(each -> each.form() == Form.REGION).findFirst().orElseThrow();
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), archive.unpack(home));
        Launcher.Running other =
            new NodeLauncher()
                .start(
                    SettingsFixture.of(home.resolve("other"), "region=other", "zones=1"), _ -> {});
        DynamoDbClient ddb = Clients.sync(region.endpoint());
        DynamoDbClient replica =
            Clients.sync(URI.create("http://127.0.0.1:" + other.address().getPort()))) {
      AccessClient first = new AccessClient(region.endpoint(), "", "", "");
      AccessClient second = first.at(URI.create("http://127.0.0.1:" + other.address().getPort()));
      String invite = "{'Url':'%s'}".formatted(first.endpoint());
      Await.until(
          "the upgrade is finalized",
          () -> first.call("EvenkeelAdmin_1.InvitePeer", invite).status() == 200);
      String token = first.call("EvenkeelAdmin_1.InvitePeer", invite).get("token");
      second
          .call(
              "EvenkeelAdmin_1.AddPeer",
              "{'Url':'%s','Token':'%s'}".formatted(second.endpoint(), token))
          .ok();

      ddb.updateTable(r -> r.tableName(PARCELS).billingMode("PAY_PER_REQUEST"));
      assertParcels(ddb, PARCELS, DELIVERED);
      ddb.updateTable(r ->
          r.tableName(PARCELS)
              .replicaUpdates(
                  ReplicationGroupUpdate.builder()
                      .create(create -> create.regionName("other"))
                      .build()));
      assertParcels(replica, PARCELS, DELIVERED);
      replica.putItem(r -> r.tableName(PARCELS).item(parcel(DELIVERED, "delivered")));
      Await.until(
          "the write is replicated",
          () ->
              ddb.scan(r -> r.tableName(PARCELS).indexName("by-depot"))
                  .items()
                  .contains(parcel(DELIVERED, "delivered")));
      assertParcels(ddb, PARCELS, DELIVERED + 1);
    }
  }

  /// Restores into a new cluster, because a table's own recovery period ends after 35 days.
  @ParameterizedTest
  @MethodSource("recoverable")
  @Execution(CONCURRENT)
  void archiveAloneRestoresTheLatestAndAnEarlierTime(Archive archive) throws Exception {
    Path objects = archive.unpack(home).resolve(ReleasedRegion.ARCHIVE);
    try (ReleasedRegion region = ReleasedRegion.startEmpty(home.resolve("new"), objects);
        DynamoDbClient ddb = Clients.sync(region.endpoint());
        DynamoDbWaiter waiter = Clients.waiter(ddb)) {
      region.restore(null);
      assertParcels(ddb, PARCELS, DELIVERED);
      assertRecoveryEnabled(ddb);

      Instant beforeDelivery = backup(ddb).backupCreationDateTime().plusSeconds(1);
      ddb.deleteTable(r -> r.tableName(PARCELS));
      waiter.waitUntilTableNotExists(r -> r.tableName(PARCELS));
      region.restore(beforeDelivery);
      assertParcels(ddb, PARCELS, 0);
    }
  }

  /// Waits until the table is active, and checks its items and its index.
  private static void assertParcels(DynamoDbClient ddb, String table, int delivered) {
    try (DynamoDbWaiter waiter = Clients.waiter(ddb)) {
      waiter.waitUntilTableExists(r -> r.tableName(table));
    }
    List<Map<String, AttributeValue>> expected =
        IntStream.range(0, SENT)
            .mapToObj(number -> parcel(number, number < delivered ? "delivered" : "sent"))
            .toList();
    assertThat(ddb.scanPaginator(r -> r.tableName(table).consistentRead(true)).items())
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(ddb.scanPaginator(r -> r.tableName(table).indexName("by-depot")).items())
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private static Map<String, AttributeValue> parcel(int number, String state) {
    return item("id", "p" + number, "depot", "d" + number % 7, "state", state);
  }

  private static BackupSummary backup(DynamoDbClient ddb) {
    List<BackupSummary> backups = ddb.listBackups(r -> r.tableName(PARCELS)).backupSummaries();
    assertThat(backups).extracting(BackupSummary::backupName).containsExactly("released");
    return backups.getFirst();
  }

  private static void assertRecoveryEnabled(DynamoDbClient ddb) {
    assertThat(
            ddb.describeContinuousBackups(r -> r.tableName(PARCELS))
                .continuousBackupsDescription()
                .pointInTimeRecoveryDescription()
                .pointInTimeRecoveryStatus())
        .isEqualTo(PointInTimeRecoveryStatus.ENABLED);
  }

  private static void assertAutoScaling(URI endpoint) {
    try (ApplicationAutoScalingClient scaling =
        ApplicationAutoScalingClient.builder()
            .endpointOverride(endpoint)
            .region(Region.of("local"))
            .credentialsProvider(Clients.credentials())
            .build()) {
      assertThat(
              scaling
                  .describeScalableTargets(r -> r.serviceNamespace(ServiceNamespace.DYNAMODB))
                  .scalableTargets())
          .extracting(
              ScalableTarget::resourceId, ScalableTarget::minCapacity, ScalableTarget::maxCapacity)
          .containsExactly(tuple("table/" + PARCELS, 500, 900));
    }
  }
}
