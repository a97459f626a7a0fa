package dev.evenkeel.node;

import static dev.evenkeel.tools.client.JsonText.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.transfer.TransferProgress;
import dev.evenkeel.tools.transfer.Truncation;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the CLI commands that update and count items, empty a table and control its TTL.
class TableCommandsTest extends NodeCommands {
  private final DynamoClient client =
      new DynamoClient(new Target(URI.create(endpoint()), "local", null), Duration.ofSeconds(10));

  @BeforeEach
  void createPlaces() throws Exception {
    run("fault", "clear");
    if (run("tables", "places") == 0) {
      protect(false);
      succeed("drop", "places", "--yes");
    }
    // The first key is a reserved word, and the second looks like a path.
    succeed("create", "places", "name", "a.b:N", "--index", "by_zip=zip", "--stream");
    succeed("put", "places", "{'name':'Porto','a.b':1,'people':10,'address':{'street':'A'}}");
  }

  @Test
  void updateChangesOnlyTheNamedAttributes() {
    assertThat(
            succeed(
                "update",
                "places",
                "Porto",
                "1",
                "--set",
                "address.street=Rua = B",
                "--set",
                "`x.y`=[1,true]",
                "--set",
                "zip=4000",
                "--set",
                "size=04000",
                "--set",
                "it's \"so\"=\"5\"",
                "--add",
                "people=-3",
                "--add",
                "tags={\"SS\":[\"old\"]}"))
        .isEqualTo(succeed("get", "places", "Porto", "1"))
        .contains(
            "'address':{'street':'Rua = B'}",
            "'x.y':[1,true]",
            "'zip':'4000'",
            "'size':'04000'",
            "'it's \\'so\\'':'5'",
            "'people':7",
            "'tags':{'SS':['old']}");

    assertThat(
            succeed(
                "update",
                "places",
                "Porto",
                "1",
                "--remove",
                "`x.y`",
                "--remove",
                "address.street"))
        .contains("'address':{}", "'people':7")
        .doesNotContain("x.y");
  }

  @Test
  void updateNeitherCreatesAnItemNorIgnoresItsCondition() {
    String missing = "item not found in places";
    assertRejected(4, missing, "update", "places", "Faro", "1", "--set", "n=1");
    assertRejected(
        4, missing, "update", "places", "Faro", "1", "--set", "n=1", "--if", "n = 1 or n missing");
    assertRejected(
        1,
        "the item does not match the condition, and is unchanged",
        "update",
        "places",
        "Porto",
        "1",
        "--set",
        "n=1",
        "--if",
        "people > 10");
    assertThat(succeed("scan", "places", "--select", "n,`a.b`")).isEqualTo("{'a.b':1}\n");

    assertThat(succeed("update", "places", "Porto", "1", "--set", "n=1", "--if", "(people = 10)"))
        .contains("'n':1");
  }

  @Test
  void updateRejectsMalformedChanges() {
    String before = succeed("get", "places", "Porto", "1");
    for (String change :
        List.of(
            "--json",
            "--set=people",
            "--set=n=[1,",
            "--set=n=1e999",
            "--set=n[x]=1",
            "--set=people=people+1",
            "--set=a=1,b=2",
            "--remove=people,address",
            "people=1",
            "--remove=n[0], people")) {
      assertThat(run("update", "places", "Porto", "1", change)).as(change + errors()).isEqualTo(2);
    }
    assertThat(succeed("get", "places", "Porto", "1")).isEqualTo(before);
  }

  @Test
  void updateDoesNotRepeatAnAdditionWhoseOutcomeIsUnknown() {
    succeed("fault", "error-after-write", "--operation", "UpdateItem", "--count", "1");
    assertThat(run("update", "places", "Porto", "1", "--add", "people=1")).isEqualTo(1);
    assertThat(errors()).contains("the update may have been applied");
    assertThat(succeed("get", "places", "Porto", "1")).contains("'people':11");
  }

  @Test
  void countCoversAllPages() {
    load(20);
    succeed("fault", "short-page");
    assertThat(succeed("scan", "places", "--count")).isEqualTo("21\n");
    assertThat(succeed("scan", "places", "--count", "--filter", "people >= 15")).isEqualTo("5\n");
    assertThat(succeed("query", "places", "name = many and `a.b` < 3", "--count")).isEqualTo("3\n");
    assertThat(succeed("query", "places", "name = none", "--count")).isEqualTo("0\n");
    assertThat(run("scan", "places", "--count", "--limit", "1")).isEqualTo(2);
  }

  @Test
  void truncateDeletesAllItemsAndKeepsTheDefinition() throws Exception {
    succeed("ttl", "enable", "places", "expires");
    AttributeValue arn =
        Objects.requireNonNull(TableShape.description(client, "places").get("TableArn"));
    client.callRaw(
        "TagResource",
        JsonText.bytes(
            object("ResourceArn", arn, "Tags", List.of(object("Key", "team", "Value", "maps")))));
    String id = TableShape.describe(client, "places").id();
    List<String> definition = definition();
    // These items fill several pages, and an eventually consistent scan would miss them.
    succeed("fault", "stale-read", "--table", "places");
    load(300);
    succeed("fault", "unprocessed", "--count", "3");
    succeed("fault", "error", "--count", "2");

    assertThat(succeed("truncate", "places", "--yes")).isEqualTo("deleted 301 items from places\n");

    assertThat(succeed("scan", "places", "--count")).isEqualTo("0\n");
    assertThat(TableShape.describe(client, "places").id()).isEqualTo(id);
    assertThat(definition()).isEqualTo(definition);
    assertThat(
            JsonText.text(
                AttributeValue.M.of(client.call("ListTagsOfResource", Map.of("ResourceArn", arn)))))
        .contains("maps");
  }

  @Test
  void truncateAsksFirst() {
    in = "yes\n";
    assertThat(run("truncate", "places")).isEqualTo(2);
    assertThat(errors()).contains("pass --yes to confirm");
    isInteractive = true;
    for (String reply : List.of("", "\n", "no\n")) {
      in = reply;
      assertThat(run("truncate", "places")).isEqualTo(1);
      assertThat(errors()).contains("Permanently delete all items of places at " + endpoint());
    }
    assertThat(succeed("scan", "places", "--count")).isEqualTo("1\n");

    in = "y\n";
    assertThat(run("truncate", "places")).isZero();
    assertThat(succeed("scan", "places", "--count")).isEqualTo("0\n");
  }

  @Test
  void truncateRespectsDeletionProtection() throws Exception {
    Truncation confirmed = truncation();
    protect(true);
    assertRejected(
        1,
        "places has deletion protection; turn it off before you empty the table",
        "truncate",
        "places",
        "--yes");
    assertThatThrownBy(() -> confirmed.run(new TransferProgress()))
        .hasMessageContaining("deletion protection");
    assertThat(succeed("scan", "places", "--count")).isEqualTo("1\n");
    assertThat(succeed("tables", "places")).contains("delete  protected");
  }

  @Test
  void truncationSparesALaterTableWithTheSameName() throws Exception {
    Truncation confirmed = truncation();
    createPlaces();
    assertThatThrownBy(() -> confirmed.run(new TransferProgress()))
        .hasMessageContaining("created again");
    assertThat(succeed("scan", "places", "--count")).isEqualTo("1\n");
  }

  @Test
  void truncationFailsIfADeletionFails() throws Exception {
    succeed("fault", "error", "--operation", "BatchWriteItem");
    assertThatThrownBy(() -> truncation().run(new TransferProgress()))
        .hasMessageContaining("Internal server error");
  }

  @Test
  void ttlIsEnabledShownAndDisabled() {
    assertThat(succeed("tables", "places"))
        .contains("ttl     off")
        .containsPattern("stream  NEW_AND_OLD_IMAGES +arn:.*/stream/");
    succeed("ttl", "enable", "places", "@expires");
    succeed("ttl", "enable", "places", "@expires");
    assertThat(run("ttl", "enable", "places", "other")).isEqualTo(1);
    assertThat(succeed("tables", "places")).contains("ttl     @expires");
    succeed(
        "update",
        "places",
        "Porto",
        "1",
        "--set",
        "@expires=" + (Instant.now().getEpochSecond() - 60));
    succeed("ttl", "sweep", "places");
    assertThat(run("get", "places", "Porto", "1")).isEqualTo(4);

    succeed("ttl", "disable", "places");
    assertThat(succeed("tables", "places")).contains("ttl     off");
  }

  @Test
  void ttlAsksBeforeItDeletesItemsThatHaveExpired() {
    succeed(
        "update",
        "places",
        "Porto",
        "1",
        "--set",
        "created=" + (Instant.now().getEpochSecond() - 60));
    assertThat(run("ttl", "enable", "places", "created")).isEqualTo(2);
    assertThat(errors()).contains("whose created is in the past (at least 1); pass --yes");
    assertThat(succeed("tables", "places")).contains("ttl     off");
    succeed("ttl", "enable", "places", "created", "--yes");
    succeed("ttl", "sweep", "places");
    assertThat(run("get", "places", "Porto", "1")).isEqualTo(4);
  }

  private Truncation truncation() throws Exception {
    return new Truncation(client, TableShape.describe(client, "places"), Duration.ZERO);
  }

  private List<String> definition() {
    return succeed("tables", "places")
        .lines()
        .filter(line -> line.matches("(key|stream|ttl|index) .*"))
        .toList();
  }

  private void load(int items) {
    in =
        IntStream.range(0, items)
            .mapToObj(at ->
                "{\"name\":\"many\",\"a.b\":%d,\"people\":%d,\"note\":\"%s\"}"
                    .formatted(at, at, "x".repeat(10_000)))
            .collect(Collectors.joining("\n"));
    assertThat(run("import", "places", "-")).as(errors()).isZero();
  }

  private void protect(boolean isOn) throws Exception {
    client.call(
        "UpdateTable", object("TableName", "places", "DeletionProtectionEnabled", isOn).values());
  }
}
