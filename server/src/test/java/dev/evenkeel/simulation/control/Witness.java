package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Data that must survive everything the operator does: a table's items, its stream across splits,
/// and the stream of a deleted table.
final class Witness {
  static final String TABLE = "witness";
  static final String STREAM =
      ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}";

  private static final String DELETED = "deleted";
  private static final String COPY = "witness-copy";
  private static final int ITEMS_PER_WRITE = 8;

  private final Calls calls;

  /// The written keys, by the ARN of their table's stream.
  private final Map<String, Set<String>> streams = new LinkedHashMap<>();

  private final Set<String> keys = new TreeSet<>();

  Witness(Calls calls) {
    this.calls = calls;
  }

  void create() {
    Set<String> ofDeleted = new TreeSet<>();
    createAndSplit(DELETED, ofDeleted);
    calls.delete(DELETED);
    createAndSplit(TABLE, keys);
  }

  private void createAndSplit(String table, Set<String> written) {
    calls.create(table, STREAM);
    streams.put(
        Calls.member(calls.ok("DescribeTable", Calls.named(table)), "LatestStreamArn"), written);
    write(table, written);
    split(table, written);
    write(table, written);
  }

  /// Splits at the most recently written key, which no earlier split has used.
  private void split(String table, Set<String> written) {
    String body = "{'TableName':'%s','Key':{'p':{'S':'k%d'}}}".formatted(table, written.size() - 1);
    calls.okOr("ValidationException", "SplitPartition", body);
  }

  void split() {
    write();
    split(TABLE, keys);
  }

  void write() {
    write(TABLE, keys);
  }

  /// Writes in a transaction with an idempotency token, so that the ledger is exercised too.
  private void write(String table, Set<String> written) {
    List<String> puts = new ArrayList<>();
    for (int i = 0; i < ITEMS_PER_WRITE; i++) {
      String key = "k" + written.size();
      written.add(key);
      puts.add("{'Put':{'TableName':'%s','Item':{'p':{'S':'%s'}}}}".formatted(table, key));
    }
    calls.ok(
        "TransactWriteItems",
        "{'ClientRequestToken':'%s-%d','TransactItems':[%s]}"
            .formatted(table, written.size(), String.join(",", puts)));
  }

  /// Checks that nothing is lost, and that the table and the catalogue accept writes.
  void check() {
    write();
    calls.ok(
        "TagResource",
        "{'ResourceArn':'%s','Tags':[{'Key':'items','Value':'%d'}]}"
            .formatted(Calls.arn(TABLE), keys.size()));
    assertThat(calls.scan(TABLE)).as("the items").isEqualTo(keys);
    streams.forEach((arn, written) ->
        assertThat(calls.readStream(arn).stream().flatMap(page -> page.strings("p").stream()))
            .as("the stream " + arn)
            .containsExactlyInAnyOrderElementsOf(written));
  }

  /// Backs up and restores the table, reusing the same names each time.
  void checkBackup() {
    calls.checkBackup(TABLE, COPY, keys);
  }
}
