package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests restores and exports after a wrong clock, with a slow archive, and after an archive
/// outage.
@Tag("chaos")
class ArchivePromisesTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String OWNER = "owner";

  @TempDir private Path directory;

  private List<String> archive(String... more) throws Exception {
    Files.createDirectories(directory.resolve("exports"));
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--archive",
                "file:" + directory.resolve("archive"),
                "--buckets",
                "exports=file:" + directory.resolve("exports")));
    arguments.addAll(List.of(more));
    return arguments;
  }

  private ServerProcess start(Executable build, String data, String... more) throws Exception {
    return ServerProcess.launch(
            build,
            ProcessNetwork.LOCAL,
            directory.resolve(data),
            ServerProcess.freePort(),
            archive(more),
            Map.of())
        .started();
  }

  /// Returns a build whose archive directory runs a statement before each request of some kind.
  private Executable before(String method, String statement) throws Exception {
    return new BadBuild("archive", "service/archive/SpaceMonitor.java", method, statement + method)
        .compile(directory);
  }

  private static String call(ServerProcess server, String operation, String body) throws Exception {
    try (Connection connection = server.connect()) {
      Response response = connection.call(operation, body.replace('\'', '"'));
      assertThat(response.isSuccess()).as(response.body()).isTrue();
      return response.body();
    }
  }

  private static void run(ServerProcess server, String... command) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--endpoint", server.endpoint()));
    Executable.Result result = Executable.CURRENT.run(Map.of(), arguments.toArray(String[]::new));
    assertThat(result.status()).as(result.output()).isZero();
  }

  private static void create(ServerProcess server) throws Exception {
    try (Connection connection = server.connect()) {
      Table.create(connection);
    }
    call(
        server,
        "UpdateContinuousBackups",
        "{'TableName':'%s','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}"
            .formatted(Table.NAME));
    put(server, "first", 1);
    Await.sleep(Duration.ofSeconds(12));
  }

  private static void put(ServerProcess server, String prefix, int count) throws Exception {
    try (Connection connection = server.connect()) {
      for (int i = 0; i < count; i++) {
        String name = prefix + i;
        Await.until(
            LIMIT, "a write", () -> Table.put(connection, OWNER, name, "value").isSuccess());
      }
    }
  }

  private static void assertItems(ServerProcess server, String table, int count) throws Exception {
    Await.until(
        LIMIT,
        "the restore",
        () ->
            call(server, "DescribeTable", "{'TableName':'%s'}".formatted(table))
                .contains("\"TableStatus\":\"ACTIVE\""));
    assertThat(
            call(
                server,
                "Scan",
                "{'TableName':'%s','Select':'COUNT','ConsistentRead':true}".formatted(table)))
        .containsPattern("\"Count\":" + count + "\\b");
  }

  private static void assertRestores(ServerProcess server, String time, int count)
      throws Exception {
    call(
        server,
        "RestoreTableToPointInTime",
        "{'SourceTableName':'%s','TargetTableName':'copy',%s}".formatted(Table.NAME, time));
    assertItems(server, "copy", count);
  }

  private static void assertLatest(ServerProcess server, int count) throws Exception {
    String table =
        call(server, "DescribeTable", "{'TableName':'%s'}".formatted(Table.NAME))
            .replaceAll(".*(\"TableArn\":\"[^\"]+\").*", "$1");
    String export =
        call(server, "ExportTableToPointInTime", "{%s,'S3Bucket':'exports'}".formatted(table))
            .replaceAll(".*(\"ExportArn\":\"[^\"]+\").*", "{$1}");
    assertRestores(server, "'UseLatestRestorableTime':true", count);
    Await.until(
        LIMIT, "the export", () -> call(server, "DescribeExport", export).contains("COMPLETED"));
    assertThat(call(server, "DescribeExport", export))
        .containsPattern("\"ItemCount\":" + count + "\\b");
  }

  private static void stop(ServerProcess server) throws Exception {
    server.terminate();
    assertThat(server.exitsWithin(LIMIT)).isTrue();
  }

  @Test
  void clockThatWasAheadLosesNoWrite() throws Exception {
    Executable ahead =
        new BadBuild(
                "ahead",
                "platform/runtime/SystemClock.java",
                "Instant now = Instant.now();",
                "Instant now = Instant.now().plusSeconds(7_200);")
            .compile(directory);
    try (ServerProcess server = start(ahead, "data")) {
      create(server);
      stop(server);
    }
    try (ServerProcess server = start(Executable.CURRENT, "data")) {
      put(server, "later", 100);
      assertLatest(server, 101);
      put(server, "last", 10);
      stop(server);
    }
    try (ServerProcess server = start(Executable.CURRENT, "new")) {
      run(server, "restore", "tables");
      assertItems(server, Table.NAME, 111);
    }
  }

  @Test
  void slowArchiveWithALongIntervalLosesNoWrite() throws Exception {
    Executable slow =
        before(
            "return objects.list(prefix, after);",
            "java.util.concurrent.locks.LockSupport.parkNanos(600_000_000);");
    try (ServerProcess server = start(slow, "data", "--archive-interval", "120")) {
      create(server);
      put(server, "later", 100);
      Await.sleep(Duration.ofSeconds(35));
      assertLatest(server, 101);
    }
  }

  @Test
  void movesDuringAnOutageLeaveNoGap() throws Exception {
    Path outage = directory.resolve("outage");
    Executable failing =
        before(
            "objects.put(name, content);",
            "if (new java.io.File(\"%s\").exists()) throw new IOException(\"read-only\");"
                .formatted(outage));
    try (RegionProcesses region =
        new RegionProcesses(directory, RegionSetup.of(4, archive("--partitions", "4")))) {
      for (int node = 0; node < region.count(); node++) {
        region.install(node, failing);
      }
      region.start();
      ServerProcess server = region.node(1);
      create(server);
      Files.createFile(outage);
      put(server, "during", 100);
      Await.sleep(Duration.ofSeconds(3));
      long time = Instant.now().getEpochSecond() - 1;
      put(server, "after", 10);
      run(server, "drain", "1");
      run(server, "drain", "1", "--undo");
      run(server, "drain", "4");
      // Longer than a leader waits for an unreachable member.
      Await.sleep(Duration.ofSeconds(125));
      Files.delete(outage);
      Await.until(
          LIMIT,
          "the backlog's upload",
          () ->
              Double.parseDouble(
                      call(
                              server,
                              "DescribeContinuousBackups",
                              "{'TableName':'%s'}".formatted(Table.NAME))
                          .replaceAll(".*LatestRestorableDateTime\":([0-9.E]+).*", "$1"))
                  > time);
      assertRestores(server, "'RestoreDateTime':" + time, 101);
    }
  }
}
