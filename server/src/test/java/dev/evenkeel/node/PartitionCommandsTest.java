package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the CLI commands that list and split partitions.
class PartitionCommandsTest extends NodeCommands {
  private static final int POLLS_MAX = 10_000;

  @BeforeEach
  void makePlaces() {
    run("drop", "places", "--yes");
    done("create", "places", "country", "city", "--index", "by_size=country,people:N");
    for (String country : new String[] {"PT", "ES", "FR", "IT"}) {
      done("put", "places", "{'country':'" + country + "','city':'one','people':1}");
      done("put", "places", "{'country':'" + country + "','city':'two','people':2}");
    }
  }

  private static HttpResponse<String> post(String path, String target, String body)
      throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(endpoint() + path))
              .header("Content-Type", "application/x-amz-json-1.0")
              .header("X-Amz-Target", target)
              .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void aTableBeginsWithOnePartition() {
    assertThat(done("partitions", "places", "--json"))
        .matches(
            "\\[\\{'partition':'\\d+','from':'','to':'','items':8,'bytes':\\d+,'leader':1,"
                + "'members':\\[\\{'node':1,'zone':'a','kind':'storage'}]}]\n");
    assertThat(done("partitions", "places"))
        .matches("PARTITION +FROM +ITEMS +SIZE +ZONE a\n\\d+ +start +8 +\\d+ B +1 leads\n");
  }

  @Test
  void aPartitionIsSplitInTheMiddle() {
    assertThat(done("split", "places")).matches("partition \\d+ is now \\d+ and \\d+\n");
    assertThat(done("partitions", "places")).hasLineCount(3).doesNotContain(" 0 B");
    assertThat(done("scan", "places")).hasLineCount(8);
    assertThat(done("partitions", "places", "--index", "by_size")).hasLineCount(2);
  }

  @Test
  void aPartitionIsSplitAtAKey() {
    done("split", "places", "--at", "{'country':{'S':'PT'},'city':{'S':'two'}}");
    done("split", "places", "--at", "{'country':'FR'}");
    done("split", "places", "--index", "by_size", "--at", "{'country':'PT','people':2}");
    done("split", "places", "--index", "by_size", "--at", "00ff");
    assertThat(done("partitions", "places")).hasLineCount(4);
    assertThat(done("partitions", "places", "--index", "by_size")).hasLineCount(4);
    assertThat(done("query", "places", "country = PT")).hasLineCount(2);
  }

  /// Local index entries are stored with the table's items, so only the table must be split between
  /// partition keys.
  @Test
  void aTableWithLocalIndexesIsSplitBetweenKeysAndItsGlobalIndexAnywhere() throws Exception {
    String created =
        post(
                "/",
                "DynamoDB_20120810.CreateTable",
                "{'TableName':'both','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':["
                    + "{'AttributeName':'h','AttributeType':'S'},"
                    + "{'AttributeName':'r','AttributeType':'N'},"
                    + "{'AttributeName':'o','AttributeType':'N'},"
                    + "{'AttributeName':'g','AttributeType':'S'}],"
                    + "'KeySchema':[{'AttributeName':'h','KeyType':'HASH'},"
                    + "{'AttributeName':'r','KeyType':'RANGE'}],"
                    + "'LocalSecondaryIndexes':[{'IndexName':'local','KeySchema':["
                    + "{'AttributeName':'h','KeyType':'HASH'},{'AttributeName':'o','KeyType':'RANGE'}],"
                    + "'Projection':{'ProjectionType':'KEYS_ONLY'}}],"
                    + "'GlobalSecondaryIndexes':[{'IndexName':'global','KeySchema':["
                    + "{'AttributeName':'g','KeyType':'HASH'},{'AttributeName':'o','KeyType':'RANGE'}],"
                    + "'Projection':{'ProjectionType':'ALL'}}]}")
            .body();
    assertThat(created).contains("CREATING");
    for (int i = 0; !done("tables", "both").contains("ACTIVE"); i++) {
      assertThat(i).as("becomes ACTIVE").isLessThan(POLLS_MAX);
    }
    for (int i = 0; i < 4; i++) {
      done("put", "both", "{'h':'h','r':" + i + ",'o':" + i + ",'g':'same'}");
    }
    assertThat(done("query", "both", "g = same", "--index", "global")).hasLineCount(4);
    done("split", "both", "--index", "global");
    assertThat(done("partitions", "both", "--index", "global"))
        .hasLineCount(3)
        .doesNotContain(" 0 B");
    assertRefused(
        1,
        "There is no key to split at: the partition has at most one item, or only one" + " partition key in a table with local indexes",
        "split",
        "both");
    done("put", "both", "{'h':'other','r':1,'o':1}");
    done("split", "both");
    assertThat(done("partitions", "both")).hasLineCount(3).doesNotContain(" 0 B");
  }

  @Test
  void routesAreTheSameOperations() throws Exception {
    assertThat(post("/admin/v1/split", "", "{'TableName':'places'}").body())
        .containsPattern(Pattern.compile("\"children\":\\[.*\"done\":true"));
    HttpResponse<String> partitions = post("/admin/v1/partitions", "", "{'TableName':'places'}");
    assertThat(partitions.statusCode()).isEqualTo(200);
    assertThat(partitions.body()).startsWith("{\"Partitions\":[{\"partition\":\"");
    assertThat(post("/admin/v1/partitions", "", "{'TableName':'nowhere'}").body())
        .contains("ResourceNotFoundException");
    assertThat(post("/admin/v1/other", "", "{}").statusCode()).isEqualTo(404);
  }

  @Test
  void whatCannotBeSplitIsOneLine() {
    assertRefused(4, "table 'place' not found; did you mean 'places'?", "partitions", "place");
    assertRefused(4, "table 'place' not found; did you mean 'places'?", "split", "place");
    assertRefused(
        4,
        "places has no index 'by_siez'; did you mean 'by_size'?",
        "split",
        "places",
        "--index",
        "by_siez");
    assertRefused(
        2,
        "--at: 'PT' is neither a JSON key nor hexadecimal digits",
        "split",
        "places",
        "--at",
        "PT");
    assertRefused(
        2,
        "'country' is missing: the key of places is country and city",
        "split",
        "places",
        "--at",
        "{'city':'one'}");
    assertRefused(
        2,
        "--at and --by-load cannot be used together",
        "split",
        "places",
        "--at",
        "80",
        "--by-load");
    assertRefused(
        1,
        "Cannot split by load: the partition had too few recent requests, or all of them" + " were for one key",
        "split",
        "places",
        "--by-load");
    done("split", "places", "--at", "80");
    assertRefused(
        1,
        "The partition cannot be split at this key: one side would be empty",
        "split",
        "places",
        "--at",
        "80");
    run("drop", "empty", "--yes");
    done("create", "empty", "key");
    assertRefused(
        1,
        "There is no key to split at: the partition has at most one item, or only one" + " partition key in a table with local indexes",
        "split",
        "empty");
  }
}
