package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks `--init` and `evenkeel reset` by what a client sees.
@Tag("extended")
class InitAndResetTest {
  private static final String THINGS =
      """
      {'TableName':'things','BillingMode':'PAY_PER_REQUEST','DeletionProtectionEnabled':true,
       'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},{'AttributeName':'v','AttributeType':'S'}],
       'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
       'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'},
       'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'expires'},
       'GlobalSecondaryIndexes':[{'IndexName':'values','KeySchema':[{'AttributeName':'v','KeyType':'HASH'}],
         'Projection':{'ProjectionType':'KEYS_ONLY'}}]}\
      """;
  private static final String TRANSACTION =
      """
      {'ClientRequestToken':'token','TransactItems':[{'Put':{'TableName':'things',
        'Item':{'p':{'S':'t'},'v':{'S':'added'}}}}]}\
      """;

  @TempDir private Path data;
  @TempDir private Path init;

  @BeforeEach
  void defineTable() throws IOException {
    write("things.json", THINGS);
    write("things.csv", "p,v\na,replaced\nb,two\na,one\n");
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(init.resolve(name), text.replace('\'', '"'));
  }

  private KeyedNode start(String mode) throws Exception {
    return new KeyedNode(data, (mode + " index-wait=5000 init=" + init).split(" "));
  }

  private static List<String> values(AccessClient client, String more) {
    return client.call("Scan", "{'TableName':'things'" + more + "}").ok().all("v\":\\{\"S");
  }

  @ParameterizedTest
  @ValueSource(strings = {"in-memory=true", "test-controls=true", "test-controls=true zones=1"})
  void resetLeavesNothingButTheInitialTables(String mode) throws Exception {
    try (KeyedNode node = start(mode)) {
      AccessClient root = node.root();
      for (int round = 0; round < 2; round++) {
        assertThat(values(root, ",'IndexName':'values'")).containsExactlyInAnyOrder("one", "two");
        assertThat(root.call("ListTables", "{}").body()).contains("[\"things\"]");
        assertThat(root.call("ListBackups", "{'BackupType':'ALL'}").all("BackupArn")).isEmpty();
        assertThat(root.call("DynamoDBStreams_20120810.ListStreams", "{}").all("StreamArn"))
            .hasSize(1);
        assertThat(root.call("DescribeTimeToLive", "{'TableName':'things'}").all("AttributeName"))
            .containsExactly("expires");
        root.call("TransactWriteItems", TRANSACTION).ok();
        assertThat(values(root, "")).as("the token is new").contains("added");
        root.createTable("more", "").ok();
        root.call("CreateBackup", "{'TableName':'things','BackupName':'backup'}").ok();
        AccessClient user = root.newUser("user", AccessClient.allow("dynamodb:*", "*"));
        assertThat(node.run(user, "reset").text()).contains("evenkeel:Reset");
        assertThat(node.run(root, "fault", "error").status()).isZero();

        assertThat(node.run(root, "reset").text())
            .endsWith(
                "never struck; check its table and operation\nthe server is in its initial state\n");
        assertThat(user.read("things")).isEqualTo("UnrecognizedClientException");
      }
      assertThat(root.read("things")).isEqualTo("OK");
      assertThat(root.http("GET", "/metrics", "").body())
          .contains("evenkeel_http_connections", "operation=\"GetItem\"");
    }
  }

  @Test
  void resetFailsTheRequestsInProgress() throws Exception {
    try (KeyedNode node = start("in-memory=true")) {
      AccessClient root = node.root();
      node.run(root, "fault", "latency", "--millis", "3600000");
      CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> root.read("things"));
      Await.until("the read", () -> node.run(root, "fault").text().endsWith(" 1\n"));
      node.run(root, "reset");
      assertThat(read.get()).isEqualTo("ServiceUnavailable");
    }
  }

  @Test
  void everyKindOfRequestGetsAResponseDuringResets() throws Exception {
    try (KeyedNode node = start("test-controls=true zones=1");
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      AccessClient root = node.root();
      AtomicBoolean isDone = new AtomicBoolean();
      List<IntSupplier> requests =
          List.of(
              () -> root.iam("CreateUser", "UserName", "user" + System.nanoTime()).status(),
              () -> root.http("GET", "/status", "").statusCode(),
              () -> root.http("GET", "/health/ready", "").statusCode(),
              () -> root.http("GET", "/health/redundant", "").statusCode());
      List<Future<?>> clients = new ArrayList<>();
      for (IntSupplier request : requests) {
        clients.add(
            threads.submit(() -> {
              while (!isDone.get()) {
                assertThat(request.getAsInt()).isIn(200, 503);
              }
            }));
      }
      try {
        for (int round = 0; round < 3; round++) {
          assertThat(node.run(root, "reset").status()).isZero();
        }
      } finally {
        isDone.set(true);
      }
      for (Future<?> client : clients) {
        client.get();
      }
    }
  }

  @Test
  void resetKeepsAnArchiveElsewhereButOffersNoneOfItsBackups(@TempDir Path archive)
      throws Exception {
    try (KeyedNode node = start("test-controls=true zones=1 archive=file:" + archive)) {
      AccessClient root = node.root();
      root.call("CreateBackup", "{'TableName':'things','BackupName':'backup'}").ok();
      Await.until("the backup", () -> root.call("ListBackups", "{}").body().contains("AVAILABLE"));
      assertThat(node.run(root, "reset").status()).isZero();
      assertThat(root.call("ListBackups", "{'BackupType':'ALL'}").all("BackupArn")).isEmpty();
      assertThat(values(root, "")).containsExactlyInAnyOrder("one", "two");
      assertThat(archive).isNotEmptyDirectory();
    }
  }

  @Test
  void resetCoversAllRegionsOfTheProcess() throws Exception {
    try (KeyedNode node = start("in-memory=true regions=local,other")) {
      AccessClient other = node.root().in("other");
      String addReplica =
          "{'TableName':'things','ReplicaUpdates':[{'Create':{'RegionName':'other'}}]}";
      write("things.json", THINGS.replace("NEW_IMAGE", "NEW_AND_OLD_IMAGES"));
      other.createTable("more", "").ok();
      assertThat(node.run(node.root(), "reset").status()).isZero();
      assertThat(other.call("ListTables", "{}").body()).contains("[]");
      node.root().call("UpdateTable", addReplica).ok();
      Await.until("the replica", () -> other.read("things").equals("OK"));
    }
  }

  @Test
  void serverOnDiskRejectsTestControlsAndKeepsItsTables() throws Exception {
    try (KeyedNode node = start("zones=1")) {
      node.root().call("TransactWriteItems", TRANSACTION).ok();
      for (String command : List.of("reset", "fault error")) {
        assertThat(node.run(node.root(), command.split(" ")).text()).contains("--test-controls");
      }
      write("things.csv", "p,v\na,changed\n");
      node.restart();
      assertThat(values(node.root(), "")).containsExactlyInAnyOrder("one", "two", "added");
    }
  }

  @Test
  void tableOfAFailedStartIsLoadedAgain() throws Exception {
    write("things.csv", "p,v\nwrong,x\n,y\n");
    assertThatThrownBy(() -> start("zones=1")).hasMessageContaining("things.csv: line 3: ");
    write("things.csv", "p,v\na,one\n");
    try (KeyedNode node = start("zones=1")) {
      assertThat(values(node.root(), "")).containsExactly("one");
      String table = "{'ResourceArn':'" + AccessClient.TABLE + "things'}";
      assertThat(node.root().call("ListTagsOfResource", table).ok().all("Key")).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"nothing, one two three", "item, one two added", "protection, one two"})
  void interruptedTableIsReplacedOnlyIfNobodyHasChangedIt(String change, String expected)
      throws Exception {
    write("things.json", THINGS.replace("'DeletionProtectionEnabled':true,", ""));
    try (KeyedNode node = start("zones=1")) {
      AccessClient root = node.root();
      root.call(
              "TagResource",
              "{'ResourceArn':'"
                  + AccessClient.TABLE
                  + "things','Tags':[{'Key':'evenkeel:init-incomplete','Value':''}]}")
          .ok();
      switch (change) {
        case "item" -> root.call("TransactWriteItems", TRANSACTION).ok();
        case "protection" ->
            root.call("UpdateTable", "{'TableName':'things','DeletionProtectionEnabled':true}")
                .ok();
        default -> {}
      }
      write("things.csv", "p,v\na,one\nb,two\nc,three\n");
      node.restart();
      assertThat(values(node.root(), "")).containsExactlyInAnyOrder(expected.split(" "));
    }
  }

  @Test
  void interruptedResetIsCompletedAtTheNextStart() throws Exception {
    try (KeyedNode node = start("test-controls=true")) {
      node.root().createTable("more", "").ok();
    }
    Files.writeString(data.resolve("notes.txt"), "mine");
    DataDirectory.clearAtNextOpening(data);
    Files.delete(data.resolve("zone-a/node"));
    try (KeyedNode node = start("test-controls=true")) {
      assertThat(node.root().call("ListTables", "{}").body()).contains("[\"things\"]");
    }
    assertThat(data.resolve("notes.txt")).exists();
  }

  @Test
  void resetReportsAFileThatWasBrokenAfterTheStart() throws Exception {
    try (KeyedNode node = start("in-memory=true")) {
      write("things.csv", "p,v\n,y\n");
      assertThat(node.run(node.root(), "reset").text()).contains("things.csv: line 2: ");
      write("things.csv", "p,v\na,one\n");
      assertThat(node.run(node.root(), "reset").status()).isZero();
      assertThat(values(node.root(), "")).containsExactly("one");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void descriptionRecreatesItsTable(boolean isProvisioned) throws Exception {
    if (isProvisioned) {
      String units = "'ProvisionedThroughput':{'ReadCapacityUnits':3,'WriteCapacityUnits':4}";
      write(
          "things.json",
          THINGS
              .replace("'BillingMode':'PAY_PER_REQUEST'", units)
              .replace("'Projection'", units + ",'Projection'"));
    }
    try (KeyedNode node = start("in-memory=true")) {
      String before = node.root().call("DescribeTable", "{'TableName':'things'}").body();
      Files.delete(init.resolve("things.json"));
      // Windows PowerShell redirects output as UTF-16.
      Files.writeString(init.resolve("Described.JSON"), before, UTF_16);
      Files.writeString(init.resolve("Described.JSON.options"), "--encoding UTF-16");
      assertThat(node.run(node.root(), "reset").status()).isZero();
      String after = node.root().call("DescribeTable", "{'TableName':'things'}").body();
      String varying = "\"(\\w*Time|TableId|LatestStream\\w+|ItemCount|\\w+Bytes)\":[^,}]+";
      assertThat(after.replaceAll(varying, "")).isEqualTo(before.replaceAll(varying, ""));
      assertThat(values(node.root(), "")).containsExactlyInAnyOrder("one", "two");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "things.json|{'TableName':'things',;'KeySchema':}|things.json: |line 2",
        "things.json|[{'p':'a'}]|things.csv:  |no file defines the table things",
        "things.json|{'TableName':'things','KeySchema':[]}|things.json: |keySchema",
        "zed.json|{'TableName':'things','KeySchema':[]}|zed.json: |also defined in",
        "things.tsv|p\tv;\tx|things.tsv: line 2: |p",
        "thing.csv|p;a|thing.csv: |no file defines",
        "things.jsonl|{'p':'c'};{'q':'d'}|things.jsonl: line 2: |p",
        "things.jsonl|{'p':'c'};;{'p':'d','v':''}|things.jsonl: line 3: |empty"
      })
  void badFileStopsTheStart(String name, String lines, String place, String cause)
      throws IOException {
    write(name, lines.replace(';', '\n'));
    assertThatThrownBy(() -> start("in-memory=true"))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(place, cause);
  }

  @Test
  void rootStatusChangesOnlyTheRootPage() throws Exception {
    try (KeyedNode node = start("in-memory=true root-status=400")) {
      assertThat(node.root().http("HEAD", "/", "").statusCode()).isEqualTo(400);
      assertThat(node.root().read("things")).isEqualTo("OK");
    }
  }
}
