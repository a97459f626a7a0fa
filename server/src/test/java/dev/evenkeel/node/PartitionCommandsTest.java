package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import java.net.http.HttpResponse;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the CLI commands that list and split partitions.
class PartitionCommandsTest extends NodeCommands {

  @BeforeEach
  void createPlaces() {
    run("drop", "places", "--yes");
    succeed("create", "places", "country", "city", "--index", "by_size=country,people:N");
    for (String country : new String[] {"PT", "ES", "FR", "IT"}) {
      succeed("put", "places", "{'country':'" + country + "','city':'one','people':1}");
      succeed("put", "places", "{'country':'" + country + "','city':'two','people':2}");
    }
  }

  private static HttpResponse<String> post(String path, String target, String body)
      throws Exception {
    return AccessClient.post(endpoint() + path, target, body);
  }

  @Test
  void aTableBeginsWithOnePartition() {
    assertThat(succeed("partitions", "places", "--json"))
        .matches(
            "\\[\\{'partition':'\\d+','from':'','to':'','items':8,'bytes':\\d+,'leader':1,"
                + "'members':\\[\\{'node':1,'zone':'a','kind':'storage'}]}]\n");
    assertThat(succeed("partitions", "places"))
        .matches("PARTITION +FROM +ITEMS +SIZE +ZONE a\n\\d+ +start +8 +\\d+ B +1 \\(leader\\)\n");
  }

  @Test
  void aPartitionIsSplitInTheMiddle() {
    assertThat(succeed("split", "places")).matches("partition \\d+ is now \\d+ and \\d+\n");
    assertThat(succeed("partitions", "places")).hasLineCount(3).doesNotContain(" 0 B");
    assertThat(succeed("scan", "places")).hasLineCount(8);
    assertThat(succeed("partitions", "places", "--index", "by_size")).hasLineCount(2);
  }

  @Test
  void aPartitionIsSplitAtAKey() {
    succeed("split", "places", "--at", "{'country':{'S':'PT'},'city':{'S':'two'}}");
    succeed("split", "places", "--at", "{'country':'FR'}");
    succeed("split", "places", "--index", "by_size", "--at", "{'country':'PT','people':2}");
    succeed("split", "places", "--index", "by_size", "--at", "00ff");
    assertThat(succeed("partitions", "places")).hasLineCount(4);
    assertThat(succeed("partitions", "places", "--index", "by_size")).hasLineCount(4);
    assertThat(succeed("query", "places", "country = PT")).hasLineCount(2);
  }

  /// Local index entries are stored with the table's items, so only the table must be split between
  /// partition keys.
  @Test
  void aTableWithLocalIndexesIsSplitBetweenKeysAndItsGlobalIndexAnywhere() throws Exception {
    String created =
        post(
                "/",
                "DynamoDB_20120810.CreateTable",
                NewTable.of("both", "h:S r:N")
                    .local("local", "o:N", "KEYS_ONLY")
                    .global("global", "g:S o:N", "ALL")
                    .json())
            .body();
    assertThat(created).contains("CREATING");
    Await.text("ACTIVE", () -> succeed("tables", "both"));
    for (int i = 0; i < 4; i++) {
      succeed("put", "both", "{'h':'h','r':" + i + ",'o':" + i + ",'g':'same'}");
    }
    assertThat(succeed("query", "both", "g = same", "--index", "global")).hasLineCount(4);
    succeed("split", "both", "--index", "global");
    assertThat(succeed("partitions", "both", "--index", "global"))
        .hasLineCount(3)
        .doesNotContain(" 0 B");
    assertRejected(
        1,
        "There is no key to split at: the partition has at most one item, or only one"
            + " partition key in a table with local indexes",
        "split",
        "both");
    succeed("put", "both", "{'h':'other','r':1,'o':1}");
    succeed("split", "both");
    assertThat(succeed("partitions", "both")).hasLineCount(3).doesNotContain(" 0 B");
  }

  @Test
  void adminRoutesOfferSameOperations() throws Exception {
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
  void splitErrorsAreOneLine() {
    assertRejected(4, "table 'place' not found; did you mean 'places'?", "partitions", "place");
    assertRejected(4, "table 'place' not found; did you mean 'places'?", "split", "place");
    assertRejected(
        4,
        "places has no index 'by_siez'; did you mean 'by_size'?",
        "split",
        "places",
        "--index",
        "by_siez");
    assertRejected(
        2,
        "--at: 'PT' is neither a JSON key nor hexadecimal digits",
        "split",
        "places",
        "--at",
        "PT");
    assertRejected(
        2,
        "'country' is missing: the key of places is country and city",
        "split",
        "places",
        "--at",
        "{'city':'one'}");
    assertRejected(
        2,
        "--at and --by-load cannot be used together",
        "split",
        "places",
        "--at",
        "80",
        "--by-load");
    assertRejected(
        1,
        "Cannot split by load: the partition had too few recent requests, or all of them"
            + " were for one key",
        "split",
        "places",
        "--by-load");
    succeed("split", "places", "--at", "80");
    assertRejected(
        1,
        "The partition cannot be split at this key: one side would be empty",
        "split",
        "places",
        "--at",
        "80");
    run("drop", "empty", "--yes");
    succeed("create", "empty", "key");
    assertRejected(
        1,
        "There is no key to split at: the partition has at most one item, or only one"
            + " partition key in a table with local indexes",
        "split",
        "empty");
  }
}
