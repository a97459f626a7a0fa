package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.stream.HttpStream;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class MigrateCommandTest extends MigrationFixture {
  @Test
  void movesTheDefinitionTheItemsAndLaterChanges() throws Exception {
    source.create(
        ",'Tags':[{'Key':'team','Value':'a'}]," + SampleTable.stream("NEW_AND_OLD_IMAGES"));
    source.enableTtl();
    source.fill(0, 60, 1);
    Invocation migration = migrate();
    migration.awaitOutput("copied 60 items");
    source.fill(50, 70, 2);
    source.delete(3);
    awaitEqual(migration);
    assertThat(target.describe()).contains("inverse").doesNotContain("ENABLED", "StreamViewType");
    migrate().assertExit(1, "another process is running the migration");

    cutover().assertExit(0, "the tables are equal (69 items)");

    migration.assertExit(0, "the cutover is complete");
    assertThat(target.describe()).contains("\"ENABLED\"", "NEW_AND_OLD_IMAGES");
    assertThat(target.client().call("ListTagsOfResource", arn(target)).toString())
        .contains("team")
        .doesNotContain("migration");
    assertThat(state.resolve("spool")).isEmptyDirectory();
    migrate().assertExit(1, "was already cut over");
    cutover().assertExit(1, "was already cut over");
  }

  private static Map<String, AttributeValue> arn(SampleTable table) {
    return object("ResourceArn", "arn:aws:dynamodb:local:000000000000:table/" + table.name())
        .values();
  }

  @Test
  void copiesPointInTimeRecoveryAndStopsForAResourcePolicy() throws Exception {
    source.create("").fill(0, 1, 1);
    AttributeValue recovery = object("PointInTimeRecoveryEnabled", true, "RecoveryPeriodInDays", 7);
    source
        .client()
        .call(
            "UpdateContinuousBackups",
            object("TableName", source.name(), "PointInTimeRecoverySpecification", recovery)
                .values());
    String policy =
        "{'Version':'2012-10-17','Statement':[{'Effect':'Deny','Principal':'*','Action':'dynamodb:DeleteBackup','Resource':'*'}]}";
    source
        .client()
        .call(
            "PutResourcePolicy",
            object(
                    "ResourceArn",
                    Objects.requireNonNull(arn(source).get("ResourceArn")),
                    "Policy",
                    policy.replace('\'', '"'))
                .values());

    migrate("--yes").assertExit(1, "or pass --leave-out policy");
    assertThat(target.client().call("Scan", object("TableName", target.name()).values()))
        .containsEntry("Count", AttributeValue.N.of(0));

    migrate("--yes", "--leave-out", "policy").awaitOutput(FOLLOWING);
    cutover().assertExit(1, "cannot copy the resource policy");
    cutover("--leave-out", "policy").assertExit(0, "ready: ");
    assertThat(
            JsonText.text(
                AttributeValue.M.of(
                    target
                        .client()
                        .call(
                            "DescribeContinuousBackups",
                            object("TableName", target.name()).values()))))
        .contains("\"PointInTimeRecoveryStatus\":\"ENABLED\"", "\"RecoveryPeriodInDays\":7");
  }

  @Test
  void enablesAStreamOnlyWithConsent() throws Exception {
    source.create("");
    migrate().assertExit(1, "has no stream; pass --yes");
    typed = "n\n";
    migrate().assertExit(1, "Continue? [y/N]");
    assertThat(source.describe()).doesNotContain("StreamViewType");
    assertThatThrownBy(target::describe).hasMessageContaining("not found");

    typed = "y\n";
    migrate().awaitOutput(FOLLOWING);
    assertThat(source.describe()).contains("NEW_IMAGE");
  }

  @Test
  void rejectsAnUnsuitableTargetWithoutChangingTheSource() throws Exception {
    migrate("--yes").assertExit(4, "DescribeTable failed at " + from);
    source.create("");
    target.create("").fill(0, 1, 1);
    migrate("--yes").assertExit(1, "already has items");
    target.delete(0);
    target.enableTtl();
    migrate("--yes").assertExit(1, "has TTL enabled");
    to = from;
    migrate("--yes").assertExit(1, "are the same table");
    assertThat(source.describe()).doesNotContain("StreamViewType");
  }

  @Test
  void rejectsASecondMigrationIntoOrOutOfTheTarget() throws Exception {
    source.create("");
    follow();
    swapDirection();
    cutover().assertExit(1, "only one direction may run");
    state = state.resolveSibling("other");
    migrate("--yes").assertExit(1, "is the target of an unfinished migration");
    swapDirection();
    migrate("--yes").assertExit(1, "is the target of an unfinished migration");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neverResumesWithARecreatedTable(boolean isSource) throws Exception {
    source.create("");
    follow().close();
    recreate(isSource ? source : target);
    migrate("--yes").assertExit(1, (isSource ? from : to) + " is not the table with which");
  }

  @Test
  void neverResumesWithAnotherStream() throws Exception {
    source.create("");
    follow().close();
    source.call("UpdateTable", "'StreamSpecification':{'StreamEnabled':false}");
    migrate("--yes").assertExit(1, "was disabled, so changes are missing");
  }

  @Test
  void readsItemsAgainIfTheStreamHasNoNewImages() throws Exception {
    source.create("," + SampleTable.stream("KEYS_ONLY")).fill(0, 5, 1);
    proxySource(Integer.MAX_VALUE);
    Invocation migration = follow();
    source.fill(0, 120, 2);
    source.delete(7);
    awaitEqual(migration);
    assertThat(source.describe()).contains("KEYS_ONLY");
  }

  @Test
  void copiesAndReplaysItemsAtTheSizeLimit() throws Exception {
    // The other attributes and the name take 8 bytes, and JSON needs six bytes for this character.
    String largest = "'x':{'S':'" + "\\u0001".repeat(409_600 - 8) + "'}";
    source.create("").put(1, largest);
    assertThatThrownBy(() -> source.put(1, largest.replace("'x'", "'xx'")))
        .hasMessageContaining("size");
    Invocation migration = follow();
    for (int number = 2; number < 10; number++) {
      source.put(number, largest);
    }
    awaitEqual(migration);
  }

  @Test
  void namesAnItemThatTheTargetRejects() throws Exception {
    source.create("").fill(0, 10, 1);
    source.put(4, "'poison':{'NULL':true}");
    proxyTarget().interceptor =
        (_, request) -> {
          if (request.toString().contains("poison")) {
            throw new ClientException("ValidationException", "too poisonous", 400, false);
          }
        };
    migrate("--yes").assertExit(1, "\"s\":{\"N\":\"4.5\"}");
  }

  @Test
  void verifyNamesEachKeyThatDiffers() throws Exception {
    source.create("").fill(0, 50, 1);
    target.create("").fill(0, 50, 1);
    source.put(50, "'m':{'M':{'a':{'N':'1.0'},'b':{'SS':['x','y']}}}");
    target.put(50, "'m':{'M':{'b':{'SS':['y','x']},'a':{'N':'1'}}}");
    verify().assertExit(0, "the tables are equal (51 items)");

    target.delete(1);
    target.fill(2, 3, 2);
    target.fill(60, 61, 1);
    Invocation verification = verify();
    verification.assertExit(1, "the tables differ in 3 keys");
    assertThat(verification.out().lines())
        .containsExactlyInAnyOrder(
            "missing {\"p\":\"Af8=\",\"s\":1.5}",
            "different {\"p\":\"Av8=\",\"s\":2.5}",
            "extra {\"p\":\"PP8=\",\"s\":60.5}");
  }

  @Test
  void verifyIgnoresOnlyItemsThatTtlWillDelete() throws Exception {
    source.create("").enableTtl();
    long now = Instant.now().getEpochSecond();
    target.create("").put(1, "'ttl':{'N':'" + (now - 60) + "'}");
    verify().assertExit(0, "the tables are equal");
    target.put(2, "'ttl':{'N':'" + (now + 3_600) + "'}");
    target.put(3, "'ttl':{'N':'1'}");
    verify().assertExit(1, "the tables differ in 2 keys");
  }

  @Test
  void reportsInvalidArguments() throws Exception {
    migrate("--read-units", "0").assertExit(2, "--read-units");
    migrate("--segments", "0").assertExit(2, "--segments");
    migrate("--to-table", "a\"b").assertExit(2, "invalid table name");
    migrate("--from-profile", "nosuch").assertExit(1, "profile 'nosuch' not found");
    to = "localhost";
    verify().assertExit(2, "--to: 'localhost' is not a URL");
  }

  @ParameterizedTest
  @CsvSource({
    "dynamodb.eu-west-1.amazonaws.com, streams.dynamodb.eu-west-1.amazonaws.com",
    "123456789012.ddb.us-east-2.amazonaws.com, streams.dynamodb.us-east-2.amazonaws.com",
    "dynamodb-fips.us-east-1.amazonaws.com, streams.dynamodb-fips.us-east-1.amazonaws.com",
    "dynamodb.cn-north-1.amazonaws.com.cn, streams.dynamodb.cn-north-1.amazonaws.com.cn",
    "dynamodb.eu-west-1.api.aws, streams-dynamodb.eu-west-1.api.aws",
    "vpce-1a-2b.dynamodb.us-east-1.vpce.amazonaws.com, streams.dynamodb.us-east-1.amazonaws.com",
    "db.example.com:8000, db.example.com:8000"
  })
  void theStreamsApiHasItsOwnHostOnlyInAws(String table, String streams) {
    assertThat(HttpStream.url(URI.create("https://" + table))).hasToString("https://" + streams);
  }
}
