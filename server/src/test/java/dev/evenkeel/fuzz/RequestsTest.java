package dev.evenkeel.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Fuzzes the API from seeds. `-Dfuzz.seconds=600` runs longer with new seeds, and `-Dfuzz.seed=n`
/// sets the first seed.
class RequestsTest {
  private static final long SECONDS = Long.getLong("fuzz.seconds", 0);
  private static final long FIRST = Long.getLong("fuzz.seed", SECONDS > 0 ? System.nanoTime() : 1);

  /// Enough for every operation to both succeed and fail, while taking only seconds.
  private static final int REQUESTS = 5_000;

  /// Operations that need not succeed, because they refer to resources that cannot be created or,
  /// like backups, rarely are.
  private static final Set<String> NEED_NOT_SUCCEED =
      Set.of(
          "DeleteBackup",
          "DescribeBackup",
          "RestoreTableFromBackup",
          "RestoreTableToPointInTime",
          "ExportTableToPointInTime",
          "ImportTable",
          "StartBulkPutItems",
          "DescribeBulkOperation",
          "CancelBulkOperation",
          "DisableKinesisStreamingDestination",
          "UpdateKinesisStreamingDestination",
          "SearchVectors",
          "DescribeExport",
          "DescribeGlobalTable",
          "DescribeGlobalTableSettings",
          "DescribeImport",
          "DescribeTableReplicaAutoScaling",
          "UpdateTableReplicaAutoScaling");

  @Test
  void everyResponseConformsToTheModel() throws Exception {
    long end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
    try (FuzzedDatabase database = new FuzzedDatabase(true)) {
      for (int i = 0; i < REQUESTS || System.nanoTime() < end; i++) {
        try {
          database.request(Choices.of(FIRST + i));
        } catch (AssertionError e) {
          throw new AssertionError(
              "request " + i + " from -Dfuzz.seed=" + FIRST + ": " + e.getMessage(), e);
        }
      }
      database
          .outcomes()
          .forEach((operation, outcomes) -> System.out.println(operation + " " + outcomes));
      assertThat(database.outcomes()).containsOnlyKeys(database.operations());
      database
          .outcomes()
          .forEach((operation, outcomes) -> {
            if (!NEED_NOT_SUCCEED.contains(operation)) {
              assertThat(outcomes).as(operation).containsKey("done");
            }
          });
    }
  }
}
