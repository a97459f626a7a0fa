package dev.evenkeel.simulation.control;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Past bugs of the control plane, and formats that are used before the cluster version allows
/// them.
@Tag("slow")
@Tag("mutants")
class ControlPlaneBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    return Stream.of(sizeLimits(), catalogue(), health(), ungatedFormats(), lateSteps())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutant> lateSteps() {
    return List.of(
        mutant("a late cleanup ignores a changed schedule")
            .patch(
                "control/backups/ScheduleRunner.java", "backup -> !backup.isFinal()", "_ -> false")
            .caughtBy(
                "ExpiredDataTest.aPausedCleanerCannotDeleteABackupWhoseRetentionWasExtended",
                "daily-1"),
        mutant("a late cleanup deletes the last backup")
            .patch(
                "cluster/catalogue/BackupStore.java",
                "isGood(seen.value()) && !isGood(next)",
                "false")
            .caughtBy(
                "ExpiredDataTest.aPausedCleanerCannotDeleteABackupThatHasBecomeTheLastOne",
                "daily-1"),
        mutant("a late cleanup deletes new history")
            .patch(
                "service/archive/ExpiredHistory.java",
                "archive.objects().delete(objects);",
                "archive.objects().deleteAll(archive.layout().pairs(group));")
            .caughtBy(
                "ExpiredDataTest.aLateDeletionOfEndedHistorySparesWhatWasArchivedSince",
                "not to be empty"));
  }

  private static List<Mutant> sizeLimits() {
    return List.of(
        mutant("an old copy catches up with its start count")
            .patch("engine/rpc/Handshake.java", "theirs.hasMissed(known)", "false")
            .caughtBy("MisplacedDirectoryTest.anOldCopyNeverServes", "after a power loss"),
        mutant("records the place before the cluster has accepted the node")
            .patch(
                "control/startup/StartSequence.java",
                "return fence.watch(loaded);",
                "if (place != null) { place.record(disk); } return fence.watch(loaded);")
            .caughtBy(
                "MisplacedDirectoryTest.aForeignDirectoryStillWorksAtHome", "the owner serves"),
        mutant("rival recoveries accept writes")
            .patch("replication/replica/Writes.java", "host.hasRival()", "false")
            .caughtBy(
                "MistakenRecoveryTest.separatelyRecoveredNodesStopWritingAndPage",
                "recovered twice"),
        mutant("returns all items of a read transaction")
            .patch(
                "replication/replica/MultiReads.java",
                "isTooLarge = bytes > Limits.TRANSACTION_BYTES_MAX;",
                "isTooLarge = false;")
            .caughtBy(
                "TransactionsTest.itemsOverTheSizeLimitAreNeitherLockedNorReturned",
                "the outcome of a read"),
        mutant("returns all items of a cancelled transaction")
            .patch(
                "replication/partition/Transactions.java",
                "new WriteOutcome.Canceled(reasons).itemBytes() >",
                "0 >")
            .caughtBy(
                "TransactionsTest.itemsOverTheSizeLimitAreNeitherLockedNorReturned",
                "transact(null, returning)"),
        mutant("reads the catalogue in one message")
            .patch(
                "cluster/catalogue/SystemPartition.java", "Limits.PAGE_BYTES_MAX", "Long.MAX_VALUE")
            .caughtBy("SystemPartitionTest.largeCatalogueIsReadInPages", "pages of all items"),
        mutant("reads the catalogue's changes in one message")
            .patch(
                "replication/replica/MultiReads.java",
                "bytes >= MultiReadOutcome.Updates.PAGE_BYTES",
                "bytes < 0")
            .caughtBy("SystemPartitionTest.largeCatalogueIsReadInPages", "pages of changes"),
        mutant("throws on an oversized message")
            .patch(
                "engine/rpc/Lane.java",
                "return body.size() > Network.FRAME_BYTES_MAX - RelayFrame.OVERHEAD_BYTES_MAX;",
                "if (body.size() > Network.FRAME_BYTES_MAX) { throw new "
                    + "IllegalArgumentException(\"a message does not fit into a frame\"); } return "
                    + "false;")
            .caughtBy(
                "NetworkMessengerTest.anOversizedMessageFailsOnlyItsOwnCall",
                "does not fit into a frame"));
  }

  private static List<Mutant> catalogue() {
    return List.of(
        mutant("changes tables based on a stale catalogue view")
            .patch(
                "frontend/api/StaleCatalogueRetry.java",
                "catalogue, !isReadOnly)",
                "catalogue, false)")
            .caughtBy(
                "StaleRouterTest.enablesASettingThatItsViewStillShowsAsEnabled",
                "doesNotContain(\"DISABLED\")"),
        mutant("compares only the version of a system record")
            .patch(
                "cluster/catalogue/SystemPartition.java",
                "expected.toMap().forEach((name, value) -> terms.add(isEqual(name, value)));",
                "List.of(KEY, VERSION).forEach(name -> terms.add(isEqual(name, "
                    + "expected.get(name))));")
            .caughtBy(
                "SystemPartitionTest.recreatedItemWithTheSameVersionIsNotTheExpectedOne",
                "assertThat(unchanged.test(firstVersion(2))).isFalse()"));
  }

  private static List<Mutant> health() {
    return List.of(
        mutant("omits split parents from the survey")
            .patch(
                "control/membership/Surveyor.java",
                "partitioning.retained()",
                "List.<Partition>of()")
            .patch(
                "replication/storagenode/Healer.java",
                ".filter(to -> to != node.self())",
                ".limit(configuration.members().stream().filter(each -> "
                    + "failureDetector.hasFailed(each.node(), now)).count())")
            .caughtBy(
                "ReportedHealthTest.streamsOfSplitParentsOutliveTheFounder",
                "the region was reported healthy"),
        mutant("a router reports healthy whenever it reaches a node")
            .patch(
                "control/health/VerdictService.java",
                "long node = likelyLeader.get();",
                "long node = likelyLeader.get(); if "
                    + "(region.zones().of(self.self()).isEmpty()) { return new "
                    + "HealthVerdict(HealthVerdict.State.HEALTHY, "
                    + "HealthVerdict.FailureDomain.ZONE, List.of(), new java.util.TreeMap<>()); }")
            .caughtBy("ReportedHealthTest.routerReportsAStoppedNode", "the router's verdict"),
        mutant("counts replicas on a full disk")
            .patch(
                "cluster/message/Inventory.java",
                "return acceptsEntries() && !disks.stalled();",
                "return true;")
            .patch("control/health/HealthAssessment.java", "return !lags;", "return true;")
            .caughtBy(
                "HealthAssessmentTest.aNodeThatCannotWriteDoesNotCount",
                "expected: at risk but was: sound"));
  }

  private static List<Mutant> ungatedFormats() {
    return List.of(
        mutant("sends a new version of requests to an older node")
            .patch("cluster/message/RequestCodec.java", "VERSION = 0x01;", "VERSION = 0x02;")
            .caughtBy(
                "MixedVersionsTest.usesOnlyTheFormatsOfTheOldestVersion", "receives a format"),
        mutant("stores a new format before finalization")
            .patch("cluster/catalogue/ClusterVersion.java", "current() >= Feature.NEWEST", "true")
            .caughtBy(
                "MixedVersionsTest.usesOnlyTheFormatsOfTheOldestVersion",
                "cluster version 6 cannot read"),
        mutant("stores a record per partition")
            .patch(
                "control/autoadmin/table/Placement.java",
                "return record(table, items).createIfAbsent(",
                "new SystemRecord<>(items, \"partition/\" + table.table(), "
                    + "Codec.number(\"n\")).create(1L); return record(table, items).createIfAbsent(")
            .caughtBy(
                "MixedVersionsTest.usesOnlyTheFormatsOfTheOldestVersion", "system key partition/*"),
        mutant("adds an attribute to the catalogue")
            .patch(
                "cluster/catalogue/TableItem.java",
                "item.put(\"id\", table.id());",
                "item.put(\"id\", table.id()).put(\"replicas\", 1);")
            .caughtBy(
                "MixedVersionsTest.usesOnlyTheFormatsOfTheOldestVersion",
                "attribute TableItem.replicas"),
        mutant("writes a new version of log commands")
            .patch("replication/partition/Command.java", "VERSION = 0x03;", "VERSION = 0x04;")
            .caughtBy(
                "MixedVersionsTest.usesOnlyTheFormatsOfTheOldestVersion", "command version 4"),
        mutant("stores a new kind of key")
            .patch(
                "replication/partition/SplitEntry.java",
                "long group = parent.group();",
                "long group = parent.group(); "
                    + "batch.put(ByteBuffer.allocate(9).putLong(group).put((byte) 99).array(), "
                    + "new byte[1]);")
            .caughtBy("MixedVersionsTest.usesOnlyTheFormatsOfTheOldestVersion", "key kind 99"),
        mutant("writes a new archive object")
            .patch(
                "service/archive/ArchiveLayout.java",
                "directory(\"writers\")",
                "directory(\"writers-v2\")")
            .caughtBy(
                "MixedVersionsTest.usesOnlyTheFormatsOfTheOldestVersion",
                "object regions/#/writers-v2/"));
  }
}
