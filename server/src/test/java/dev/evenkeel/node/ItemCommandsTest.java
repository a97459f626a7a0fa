package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the basic CLI commands for tables and items.
class ItemCommandsTest extends NodeCommands {
  @BeforeEach
  void createPlaces() {
    run("drop", "places", "--yes");
    succeed("create", "places", "country", "city", "--index", "by_size=country,people:N");
    succeed(
        "put", "places", "{'country':'PT','city':'Porto','people':231962,'tags':{'SS':['old']}}");
    succeed("put", "places", "{'country':'PT','city':'Lisboa','people':545796}");
    succeed("put", "places", "{'country':{'S':'ES'},'city':{'S':'Vigo'},'people':{'N':'293642'}}");
  }

  @Test
  void anItemIsReadByItsKeyAndDeleted() {
    String porto = "{'country':'PT','city':'Porto','people':231962,'tags':{'SS':['old']}}\n";
    assertThat(succeed("get", "places", "PT", "Porto")).isEqualTo(porto);
    assertThat(succeed("get", "places", "{'city':'Porto','country':'PT'}")).isEqualTo(porto);
    assertThat(succeed("get", "places", "PT", "Porto", "--dynamodb-json"))
        .isEqualTo(
            "{'country':{'S':'PT'},'city':{'S':'Porto'},'people':{'N':'231962'},'tags':{'SS':['old']}}\n");
    isTerminal = true;
    assertThat(succeed("get", "places", "PT", "Porto"))
        .isEqualTo(
            "{\n  'country': 'PT',\n  'city': 'Porto',\n  'people': 231962,\n  'tags': {'SS':['old']}\n}\n");
    assertThat(succeed("delete", "places", "PT", "Porto")).isEmpty();
    assertRejected(4, "item not found in places", "get", "places", "PT", "Porto");
    assertRejected(4, "item not found in places", "delete", "places", "PT", "Porto");
  }

  @Test
  void readsItemFromStandardInput() {
    in = "{\"country\":\"PT\",\n \"city\":\"Évora\"}";
    succeed("put", "places", "-");
    assertThat(succeed("get", "places", "PT", "Évora"))
        .isEqualTo("{'country':'PT','city':'Évora'}\n");
  }

  @Test
  void queryAcceptsPlainConditions() {
    assertThat(succeed("query", "places", "country = PT", "--select", "city"))
        .isEqualTo("{'city':'Lisboa'}\n{'city':'Porto'}\n");
    assertThat(
            succeed(
                "query", "places", "country = 'PT' and city begins_with Po", "--select", "people"))
        .isEqualTo("{'people':231962}\n");
    assertThat(
            succeed(
                "query",
                "places",
                "country = PT",
                "--filter",
                "people < 300000",
                "--select",
                "city"))
        .isEqualTo("{'city':'Porto'}\n");
    assertThat(
            succeed(
                "query",
                "places",
                "country=PT",
                "--descending",
                "--limit",
                "1",
                "--select",
                "city"))
        .isEqualTo("{'city':'Porto'}\n");
    assertThat(
            succeed(
                "query", "places", "country=PT and people>300000", "--index", "by_size", "--json"))
        .isEqualTo("{'country':'PT','people':545796,'city':'Lisboa'}\n");
  }

  @Test
  void printsItemsAsTableOnTerminal() {
    isTerminal = true;
    assertThat(succeed("query", "places", "country = PT"))
        .isEqualTo(
            "country  city    people  tags\nPT       Lisboa  545796\nPT       Porto   231962  ['old']\n");
    assertThat(succeed("scan", "places", "--filter", "city contains 'ig'", "--json"))
        .isEqualTo("{'country':'ES','city':'Vigo','people':293642}\n");
  }

  @Test
  void aKeyMayBeginWithAMinus() {
    run("drop", "cold", "--yes");
    succeed("create", "cold", "degrees:N");
    succeed("put", "cold", "{'degrees':-5}");
    assertThat(succeed("get", "cold", "--", "-5")).isEqualTo("{'degrees':-5}\n");
  }

  @Test
  void statementsReadAndWrite() {
    String update = "UPDATE places SET people = ? WHERE country = ? AND city = 'Porto'";
    assertThat(succeed("sql", update, "1.50", "PT")).isEmpty();
    assertThat(succeed("sql", "SELECT people FROM places WHERE country = 'PT'", "--limit", "5"))
        .isEqualTo("{'people':545796}\n{'people':1.5}\n");
  }

  @Test
  void tablesAreListedAndDescribed() {
    assertThat(succeed("tables")).contains("places  country city  3      ").contains("ACTIVE");
    assertThat(succeed("tables", "places")).contains("index   by_size       country people:N");
    assertThat(succeed("tables", "--json")).startsWith("{").contains("'TableName':'places'");
  }

  @Test
  void errorsAreOneLineWithHint() {
    assertRejected(4, "table 'place' not found; did you mean 'places'?", "scan", "place");
    assertRejected(
        4, "table 'xyz' not found; run 'evenkeel tables' to list tables", "get", "xyz", "1");
    assertRejected(
        2,
        "the key of places is country and city; pass one value for each attribute",
        "get",
        "places",
        "PT");
    assertRejected(
        2,
        "'city' is missing: the key of places is country and city",
        "get",
        "places",
        "{'country':'PT'}");
    assertRejected(
        2, "'city' must be a string in places", "get", "places", "{'country':'PT','city':1}");
    assertRejected(
        4,
        "places has no index 'by_siez'; did you mean 'by_size'?",
        "query",
        "places",
        "country=PT",
        "--index",
        "by_siez");
    assertRejected(
        2, "this permanently deletes places (items: 3); pass --yes to confirm", "drop", "places");
    assertRejected(
        5,
        "cannot reach a server at http://127.0.0.1:1 (connection refused)",
        "tables",
        "--endpoint",
        "http://127.0.0.1:1");
    assertRejected(
        2,
        "--endpoint: 'x' is not a URL such as http://127.0.0.1:8000",
        "tables",
        "--endpoint",
        "x");
  }

  @Test
  void generatesShellCompletion() {
    assertThat(succeed("completion", "bash")).contains("complete -F").contains("--descending");
    assertThat(run("completion", "fish")).isEqualTo(2);
  }
}
