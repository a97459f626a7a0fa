package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests restores and exports after a wrong clock, with a slow archive, and after an archive
/// outage.
@Tag("chaos")
class ArchivePromisesTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String TABLE = "'TableName':'orders'";

  @TempDir private Path directory;

  private SecureCluster cluster(String name, int nodes) throws Exception {
    SecureCluster cluster = new SecureCluster(directory.resolve(name), "east", nodes);
    cluster.configure(
        "archive=file:" + directory.resolve("archive"),
        "buckets=exports=file:" + Files.createDirectories(directory.resolve("exports")));
    return cluster;
  }

  /// Returns a build whose archive directory runs a statement before each request of some kind.
  private Executable before(String method, String statement) throws Exception {
    return new BadBuild("archive", "service/archive/SpaceMonitor.java", method, statement + method)
        .compile(directory);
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

  private static void assertRestores(SecureCluster cluster, String time, int count)
      throws Exception {
    cluster.call(
        1,
        "RestoreTableToPointInTime",
        "'SourceTableName':'orders','TargetTableName':'copy'," + time);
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
    assertRestores(cluster, "'UseLatestRestorableTime':true", count);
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
    try (SecureCluster cluster = cluster("lost", 3)) {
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
    try (SecureCluster cluster = cluster("new", 3)) {
      cluster.start();
      cluster.run("restore", "tables");
      cluster.awaitActive("orders");
      assertThat(cluster.count("orders")).isEqualTo(111);
    }
  }

  @Test
  void slowArchiveWithALongIntervalLosesNoWrite() throws Exception {
    try (SecureCluster cluster = cluster("slow", 3)) {
      cluster.install(
          before(
              "return objects.list(prefix, after);",
              "java.util.concurrent.locks.LockSupport.parkNanos(600_000_000);"));
      cluster.configure("archive-interval=120");
      startWithOneItem(cluster);
      put(cluster, "later", 100);
      Await.sleep(Duration.ofSeconds(35));
      assertLatest(cluster, 101);
    }
  }

  @Test
  void movesDuringAnOutageLeaveNoGap() throws Exception {
    Path outage = directory.resolve("outage");
    try (SecureCluster cluster = cluster("moving", 4)) {
      cluster.install(
          before(
              "objects.put(name, content);",
              "if (new java.io.File(\"%s\").exists()) throw new IOException(\"read-only\");"
                  .formatted(outage)));
      startWithOneItem(cluster);
      Files.createFile(outage);
      put(cluster, "during", 100);
      Await.sleep(Duration.ofSeconds(3));
      long time = Instant.now().getEpochSecond() - 1;
      put(cluster, "after", 10);

      cluster.run("drain", "1");
      cluster.run("drain", "1", "--undo");
      cluster.run("drain", "4");
      // Longer than a leader waits for an unreachable member.
      Await.sleep(Duration.ofSeconds(125));
      Files.delete(outage);

      Await.until(
          LIMIT,
          "the backlog's upload",
          () ->
              Responses.number(
                      call(
                          cluster,
                          "DescribeContinuousBackups",
                          TABLE,
                          "ContinuousBackupsDescription",
                          "PointInTimeRecoveryDescription",
                          "LatestRestorableDateTime"))
                  > time);
      assertRestores(cluster, "'RestoreDateTime':" + time, 101);
    }
  }
}
