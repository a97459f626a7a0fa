package dev.evenkeel.conformance.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// A table that was written in named batches, so that its items show which writes it has.
///
/// The batch `first` consists of the items `{p: "first-N", text: "note N of first"}`.
record Notes(AccessClient client, String table) {
  private static final int BATCH = 20;
  private static final Duration LIMIT = Duration.ofMinutes(1);

  Notes(AccessClient client) {
    this(client, "notes");
  }

  /// Returns the string values of all items in the batches.
  static Set<String> values(String... batches) {
    Set<String> values = new TreeSet<>();
    for (String batch : batches) {
      IntStream.range(0, BATCH)
          .forEach(number -> values.addAll(List.of(key(batch, number), text(batch, number))));
    }
    return values;
  }

  private static String key(String batch, int number) {
    return batch + "-" + number;
  }

  private static String text(String batch, int number) {
    return "note " + number + " of " + batch;
  }

  /// Writes a batch.
  void write(String batch) {
    IntStream.range(0, BATCH).forEach(number -> put(batch, number).ok());
  }

  AccessClient.Result put(String batch, int number) {
    return callWithRetries(
        "PutItem",
        "{'TableName':'%s','Item':{'p':{'S':'%s'},'text':{'S':'%s'}}}"
            .formatted(table, key(batch, number), text(batch, number)));
  }

  /// A cluster that has just started may still be electing leaders, so this retries as an SDK does.
  private AccessClient.Result callWithRetries(String operation, String json) {
    return Await.value(
        LIMIT, operation, () -> client.call(operation, json), result -> result.status() < 500);
  }

  /// Checks that the table has exactly these batches.
  void assertHas(String... batches) {
    assertThat(scan()).as(table).containsExactlyInAnyOrderElementsOf(values(batches));
  }

  void awaitHas(String... batches) {
    Await.untilEqual(LIMIT, table, values(batches), () -> new TreeSet<>(scan()));
  }

  private List<String> scan() {
    return callWithRetries("Scan", "{'TableName':'" + table + "','ConsistentRead':true}")
        .ok()
        .all("S");
  }

  /// Restores the only backup of this table that has the name.
  Notes restoreBackup(String name) {
    AccessClient.Result backups =
        client.call("ListBackups", "{'TableName':'" + table + "','BackupType':'ALL'}").ok();
    assertThat(backups.all("BackupName")).containsOnlyOnce(name);
    String arn = backups.all("BackupArn").get(backups.all("BackupName").indexOf(name));
    String target = "from-" + name.replace('$', '-');
    String request = "{'TargetTableName':'%s','BackupArn':'%s'}".formatted(target, arn);
    client.call("RestoreTableFromBackup", request).ok();
    return active(target);
  }

  /// Restores this table from the cluster's own archive, whatever its recovery period.
  ///
  /// @param members the time `At` or the timeline `Region`, as JSON members
  Notes restore(String target, String members) {
    requestRestore(target, members).ok();
    return active(target);
  }

  AccessClient.Result requestRestore(String target, String members) {
    return client.call(
        "EvenkeelAdmin_1.RestoreFromSource",
        "{'Source':'self','Tables':{'%s':'%s'},%s}".formatted(table, target, members));
  }

  private Notes active(String target) {
    client.awaitActive(target);
    return new Notes(client, target);
  }
}
