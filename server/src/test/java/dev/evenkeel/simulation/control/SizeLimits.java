package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Valid items and tables that together exceed the size of one message between nodes.
final class SizeLimits {
  private static final String TABLE = "large";
  private static final int ITEM_BYTES = 390_000;

  /// A character that takes three bytes in UTF-8.
  private static final String WIDE = "語";

  private final Calls calls;

  SizeLimits(Calls calls) {
    this.calls = calls;
  }

  /// Every process must reject transactions that would return more than the limit.
  void checkTransactions() {
    calls.create(TABLE);
    List<String> gets = new ArrayList<>();
    List<String> checks = new ArrayList<>();
    for (int i = 0; i <= Network.FRAME_BYTES_MAX / ITEM_BYTES; i++) {
      String key = "'p':{'S':'k%d'}".formatted(i);
      calls.ok(
          "PutItem",
          "{'TableName':'%s','Item':{%s,'v':{'S':'%s'}}}"
              .formatted(TABLE, key, "v".repeat(ITEM_BYTES)));
      gets.add("{'Get':{'TableName':'%s','Key':{%s}}}".formatted(TABLE, key));
      checks.add(
          ("{'ConditionCheck':{'TableName':'%s','Key':{%s},'ConditionExpression':'attribute_not_exists(p)',"
                  + "'ReturnValuesOnConditionCheckFailure':'ALL_OLD'}}")
              .formatted(TABLE, key));
    }
    int fitting = Limits.TRANSACTION_BYTES_MAX / ITEM_BYTES;
    for (ZonedNode process : calls.region.nodes()) {
      expect(process, "TransactGetItems", gets, "response is too large");
      expect(process, "TransactWriteItems", checks, "response is too large");
    }
    expect(calls.anyProcess(), "TransactGetItems", gets.subList(0, fitting), "\"Responses\"");
    expect(
        calls.anyProcess(),
        "TransactWriteItems",
        checks.subList(0, fitting),
        "\"ConditionalCheckFailed\"");
    calls.delete(TABLE);
  }

  /// Numbers take up to 43 times their size, which must not overflow a log record or a message.
  void checkLongNumbers() {
    calls.create(TABLE, Witness.STREAM);
    String item = "{'p':{'S':'k%d'},'v':{'L':[{'N':'0'}%s]}}";
    String put = "{'TableName':'" + TABLE + "','Item':" + item + "}";
    String number = ",{'N':'1E+125'}";
    assertThat(
            calls
                .okOr("ValidationException", "PutItem", put.formatted(0, number.repeat(60_000)))
                .body())
        .contains("written out in full");
    List<String> puts =
        IntStream.range(0, 45).mapToObj(i -> put.formatted(i, number.repeat(3_000))).toList();
    puts.forEach(each -> calls.ok("PutItem", each));
    List<String> actions = puts.stream().map(each -> "{'Put':" + each + "}").toList();
    for (ZonedNode process : calls.region.nodes()) {
      calls.until(() -> process, "Scan", Calls.named(TABLE), ClientResponse::isOk);
      expect(process, "TransactWriteItems", actions, "cannot exceed 4MB");
    }
    calls.delete(TABLE);
  }

  /// The stream of a large item must have whole old images, however they are stored.
  void checkOldImages() {
    String table = "document";
    calls.create(table, Witness.STREAM.replace("KEYS_ONLY", "OLD_IMAGE"));
    String arn = Calls.member(calls.ok("DescribeTable", Calls.named(table)), "LatestStreamArn");
    List<String> versions =
        Stream.of("first", "the second", "third", "last")
            .map(each -> "abc".repeat(999) + each + "xyz".repeat(999))
            .toList();
    for (String text : versions) {
      calls.ok(
          "PutItem",
          "{'TableName':'%s','Item':{'p':{'S':'k'},'v':{'S':'%s'}}}".formatted(table, text));
    }
    calls.delete(table);
    assertThat(calls.readStream(arn).stream().flatMap(page -> page.strings("v").stream()))
        .containsAll(versions.subList(0, 3))
        .isSubsetOf(versions);
  }

  private void expect(ZonedNode process, String operation, List<String> actions, String text) {
    String body = "{'TransactItems':[%s]}".formatted(String.join(",", actions));
    calls.until(() -> process, operation, body, response -> response.body().contains(text));
  }

  /// Creates many tables while one router is isolated, then restarts another. Both must find every
  /// table.
  void checkCatalogue(ZonedNode lagging, ZonedNode restarted) {
    String tags =
        IntStream.range(10, 10 + Limits.TAGS_MAX)
            .mapToObj(i ->
                "{'Key':'%d%s','Value':'%s'}"
                    .formatted(
                        i,
                        WIDE.repeat(Limits.TAG_KEY_CHARS_MAX - 2),
                        WIDE.repeat(Limits.TAG_VALUE_CHARS_MAX)))
            .collect(Collectors.joining(",", ",'Tags':[", "]"));
    int tagBytes =
        3 * Limits.TAGS_MAX * (Limits.TAG_KEY_CHARS_MAX - 2 + Limits.TAG_VALUE_CHARS_MAX);
    int count = Network.FRAME_BYTES_MAX / tagBytes + 1;
    // From its first refresh on, the router requests only the changes.
    calls.sleep(2 * Calls.SECOND);
    calls.region.network().isolate(lagging.number());
    for (int i = 0; i < count; i++) {
      calls.until(
          () -> restarted,
          "CreateTable",
          Calls.creation("tagged-" + i, tags),
          response -> response.isOk() || response.error().equals("ResourceInUseException"));
    }
    calls.region.network().heal();
    restarted.machine().kill();
    for (ZonedNode process : List.of(lagging, restarted)) {
      for (int i = 0; i < count; i++) {
        calls.until(
            () -> process, "DescribeTimeToLive", Calls.named("tagged-" + i), ClientResponse::isOk);
      }
    }
  }
}
