package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests restores and exports after a wrong clock. `LatestStateTest` and `ArchiveOutageTest`
/// simulate slow archives and outages.
@Tag("chaos")
class ArchivePromisesTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String TABLE = "'TableName':'orders'";

  @TempDir private Path directory;

  private SecureCluster cluster(String name) throws Exception {
    SecureCluster cluster = new SecureCluster(directory.resolve(name), "east");
    cluster.configure(
        "archive=file:" + directory.resolve("archive"),
        "buckets=exports=file:" + Files.createDirectories(directory.resolve("exports")));
    return cluster;
  }

  /// Sends a request, and returns a nested member of the response.
  private static @Nullable AttributeValue call(
      SecureCluster cluster, String operation, String members, String... path) throws Exception {
    @Nullable AttributeValue value = cluster.call(1, operation, members).get(path[0]);
    for (int i = 1; i < path.length; i++) {
      value = Responses.members(value).get(path[i]);
    }
    return value;
  }

  private static void startWithOneItem(SecureCluster cluster) throws Exception {
    cluster.start();
    cluster.run("create", "orders", "id:S");
    cluster.call(
        1,
        "UpdateContinuousBackups",
        TABLE + ",'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}");
    put(cluster, "first", 1);
    Await.sleep(Duration.ofSeconds(12));
  }

  private static void put(SecureCluster cluster, String prefix, int count) throws Exception {
    for (int i = 0; i < count; i++) {
      cluster.call(1, "PutItem", TABLE + ",'Item':{'id':{'S':'%s%d'}}".formatted(prefix, i));
    }
  }

  private static void assertRestores(SecureCluster cluster, int count) throws Exception {
    cluster.call(
        1,
        "RestoreTableToPointInTime",
        "'SourceTableName':'orders','TargetTableName':'copy','UseLatestRestorableTime':true");
    cluster.awaitActive("copy");
    assertThat(cluster.count("copy")).isEqualTo(count);
  }

  private static void assertLatest(SecureCluster cluster, int count) throws Exception {
    String request =
        "'TableArn':'%s','S3Bucket':'exports'"
            .formatted(Responses.text(call(cluster, "DescribeTable", TABLE, "Table", "TableArn")));
    String export =
        "'ExportArn':'%s'"
            .formatted(
                Responses.text(
                    call(
                        cluster,
                        "ExportTableToPointInTime",
                        request,
                        "ExportDescription",
                        "ExportArn")));
    assertRestores(cluster, count);
    Await.until(
        LIMIT,
        "the export",
        () -> cluster.call(1, "DescribeExport", export).toString().contains("COMPLETED"));
    assertThat(
            Responses.number(
                call(cluster, "DescribeExport", export, "ExportDescription", "ItemCount")))
        .isEqualTo(count);
  }

  @Test
  void clockThatWasAheadLosesNoWrite() throws Exception {
    // Any further ahead, and the nodes would reject the test's signatures.
    Executable ahead =
        new BadBuild(
                "ahead",
                "platform/runtime/SystemClock.java",
                "Instant now = Instant.now();",
                "Instant now = Instant.now().plusSeconds(840);")
            .compile(directory);
    try (SecureCluster cluster = cluster("lost")) {
      cluster.install(ahead);
      startWithOneItem(cluster);
      cluster.stop();
      cluster.install(Executable.CURRENT);
      cluster.start();
      put(cluster, "later", 100);
      assertLatest(cluster, 101);
      put(cluster, "last", 10);
      cluster.stop();
    }
    try (SecureCluster cluster = cluster("new")) {
      cluster.start();
      cluster.run("restore", "tables");
      cluster.awaitActive("orders");
      assertThat(cluster.count("orders")).isEqualTo(111);
    }
  }
}
