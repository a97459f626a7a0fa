package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests Time to Live (TTL) through the API.
@Timeout(60)
final class TimeToLiveTest {
  /// An epoch time in the past, but within the five-year limit.
  private static final long PAST = System.currentTimeMillis() / 1_000 - 86_400;

  private static final long FUTURE = PAST + 2 * 86_400;
  private static final long ANCIENT = PAST - 5L * 365 * 86_400;

  @RegisterExtension final TestDatabase database = new TestDatabase();

  private void put(String key, String attribute, String value) {
    database.ok("PutItem", "'Item':{'h':{'S':'" + key + "'},'" + attribute + "':" + value + "}");
  }

  private void put(String key, long second) {
    put(key, "until", "{'N':'" + second + "'}");
  }

  private static String specification(boolean enabled, String attribute) {
    return "'TimeToLiveSpecification':{'Enabled':"
        + enabled
        + ",'AttributeName':'"
        + attribute
        + "'}";
  }

  private void update(boolean enabled, String attribute) {
    String specification = specification(enabled, attribute);
    assertThat(database.ok("UpdateTimeToLive", specification)).isEqualTo("{" + specification + "}");
    String status = enabled ? "ENABLED" : "DISABLED";
    Await.text("Status':'" + status + "'", () -> database.ok("DescribeTimeToLive", ""));
  }

  private String rejection(boolean enabled, String attribute) {
    return database.rejection("UpdateTimeToLive", specification(enabled, attribute));
  }

  private boolean exists(String key) {
    return database
        .ok("GetItem", "'ConsistentRead':true,'Key':{'h':{'S':'" + key + "'}}")
        .contains("'Item'");
  }

  @Test
  void deletesOnlyExpiredItems() {
    database.create("Tab", "h:S");
    put("before", PAST);
    put("later", FUTURE);
    put("ancient", ANCIENT);
    put("text", "until", "{'S':'" + PAST + "'}");
    put("other", "since", "{'N':'" + PAST + "'}");
    update(true, "until");
    put("after", PAST);
    Await.until("the deletion", () -> !exists("before") && !exists("after"));
    for (String key : new String[] {"later", "ancient", "text", "other"}) {
      assertThat(exists(key)).as(key).isTrue();
    }
    // A read can see a deletion just before its replica publishes the new count.
    database.awaitDescribed("'ItemCount':4");
  }

  @Test
  void streamAttributesTtlDeletionsToService() {
    database.ok("CreateTable", NewTable.of("Tab", "h:S").stream("OLD_IMAGE").json());
    update(true, "until");
    put("a", PAST);
    Await.until("the deletion", () -> !exists("a"));
    put("b", FUTURE);
    database.ok("DeleteItem", "'Key':{'h':{'S':'b'}}");
    String records = StreamsTest.everything(database, "Tab");
    String byService = ",'userIdentity':{'PrincipalId':'dynamodb.amazonaws.com','Type':'Service'}}";
    List<String> removed = List.of(records.split("REMOVE", -1));
    assertThat(removed).hasSize(3);
    assertThat(removed)
        .anyMatch(each -> each.contains("'S':'a'") && each.contains(byService))
        .anyMatch(each -> each.contains("'S':'b'") && !each.contains("userIdentity"));
  }

  @Test
  void removesExpiredItemFromLocalIndex() {
    database.create("Tab", "h:S r:N", "byOther o:N ALL");
    update(true, "until");
    database.ok(
        "PutItem",
        "'Item':{'h':{'S':'a'},'r':{'N':'1'},'o':{'N':'7'},'until':{'N':'" + PAST + "'}}");
    Await.until(
        "an empty index",
        () ->
            database
                .ok("Scan", "'IndexName':'byOther','ConsistentRead':true")
                .contains("'Count':0"));
  }

  @Test
  void reenablesTtlWithDifferentAttribute() {
    database.create("Tab", "h:S");
    assertThat(database.ok("DescribeTimeToLive", ""))
        .isEqualTo("{'TimeToLiveDescription':{'TimeToLiveStatus':'DISABLED'}}");
    assertThat(rejection(false, "until"))
        .isEqualTo("ValidationException: TimeToLive is already disabled");
    update(true, "until");
    assertThat(database.ok("DescribeTimeToLive", ""))
        .isEqualTo(
            "{'TimeToLiveDescription':{'TimeToLiveStatus':'ENABLED','AttributeName':'until'}}");
    assertThat(rejection(true, "until"))
        .isEqualTo("ValidationException: TimeToLive is already enabled");
    for (boolean enabled : new boolean[] {false, true}) {
      assertThat(rejection(enabled, "since"))
          .isEqualTo(
              "ValidationException: TimeToLive is active on a different AttributeName: current"
                  + " AttributeName is until");
    }
    update(false, "until");
    put("a", PAST);
    put("b", "since", "{'N':'" + PAST + "'}");
    update(true, "since");
    Await.until("the deletion", () -> !exists("b"));
    assertThat(exists("a")).isTrue();
  }

  @Test
  void reportsMissingTable() {
    assertThat(rejection(true, "until")).startsWith("ResourceNotFoundException");
  }
}
