package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that data commands use their arguments as the user meant them.
class CommandArgumentsTest extends NodeCommands {
  @Test
  void keyIsNeverAnArgumentFile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("bob"), "Porto");
    succeed("create", "places", "city");
    succeed("put", "places", "{'city':'Porto'}");
    succeed("put", "places", "{'city':'@ann'}");

    for (String key : List.of("@@ann", "@" + file, "@" + directory)) {
      String item = "{'city':'" + key + "'}";
      succeed("put", "places", item);
      assertThat(succeed("get", "places", key)).isEqualTo(item + "\n");
      succeed("delete", "places", key);
    }

    assertThat(succeed("scan", "places").lines())
        .containsExactlyInAnyOrder("{'city':'Porto'}", "{'city':'@ann'}");
  }

  @Test
  void commaSeparatesTheKeysOfANewTable() {
    succeed("create", "orders", "pk,sk:N");
    succeed("put", "orders", "{'pk':'a','sk':1}");
    assertThat(succeed("get", "orders", "a", "1")).isEqualTo("{'pk':'a','sk':1}\n");
    assertRejected(
        2,
        "invalid keys 'a,b,c'; name a partition key and at most one sort key",
        "create",
        "more",
        "a,b",
        "c");
  }

  @Test
  void endpointUrlIsAnAlias() {
    variables.put("AWS_ENDPOINT_URL_DYNAMODB", "invalid");
    succeed("create", "aliased", "id", "--endpoint-url", endpoint());
    assertThat(run("--endpoint-url", endpoint(), "tables")).isEqualTo(2);
    assertThat(errors()).contains("put options after the command");
  }

  @Test
  void usageErrorsNameTheArgumentAndTheFix() {
    assertRejected(2, "unknown command 'frobnicate'; see evenkeel --help", "frobnicate", "x");
    assertRejected(2, "unknown command 'lst'; did you mean 'list'?", "keys", "lst");
    assertRejected(2, "unexpected argument 'x' (see evenkeel scan --help)", "scan", "tab", "x");
    assertRejected(
        2,
        "invalid table name 't'; use 3 to 255 characters from a-z, A-Z, 0-9, '_', '-' and '.'",
        "create",
        "t",
        "id");
  }

  @Test
  void conditionErrorsHaveNoPlaceholders() {
    succeed("create", "cities", "city");
    assertThat(run("query", "cities", "Porto")).isOne();
    assertThat(errors()).contains("Porto", "such as 'city = VALUE'").doesNotContain("#n");
    assertThat(run("scan", "cities", "--filter", "people 57")).isOne();
    assertThat(errors()).contains("people 57").doesNotContain("#n", ":v");
  }
}
