package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.config.ExitCodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class ConfigCommandTest extends NodeCommands {
  @Test
  void aStoredValueAppliesUntilItIsReset() {
    assertThat(succeed("config", "set", "tables-max", "0"))
        .startsWith("tables-max: '2500' (default) -> '0' (cluster)");
    assertThat(succeed("config", "get", "tables-max"))
        .containsPattern("tables-max +cluster +0 +cluster +all");
    assertThat(run("create", "orders", "id")).isEqualTo(1);
    assertThat(errors()).contains("limit of 0 tables");

    assertThat(succeed("config", "reset", "tables-max", "--json"))
        .contains("'oldValue':'0'", "'newSource':'default'");
    succeed("create", "orders", "id");
  }

  @Test
  void rejectsInvalidValuesAndLocalSettings() {
    assertRejected(
        1,
        "scrub-interval: 'soon' is not a duration such as 30m, 24h or 7d",
        "config",
        "set",
        "scrub-interval",
        "soon");
    assertRejected(1, "rebuild-after: must be at most 7d", "config", "set", "rebuild-after", "8d");
    assertThat(run("config", "set", "rebuild-after", "1s")).isEqualTo(1);
    assertThat(errors()).contains("rebuild-after: must be at least 1m");
    assertThat(run("config", "set", "alertmanager", "ftp://secret@localhost")).isEqualTo(1);
    assertThat(errors()).contains("expected a URL").doesNotContain("secret");
    assertThat(run("config", "set", "archive", "file:/tmp")).isEqualTo(1);
    assertThat(errors()).contains("'archive' is not a cluster setting");
    assertThat(run("config", "reset", "archive")).isEqualTo(1);
    assertThat(run("config", "get", "table-max")).isEqualTo(ExitCodes.NOT_FOUND);
    assertThat(errors()).contains("did you mean 'tables-max'?");
    assertThat(succeed("config", "list", "--json")).doesNotContain("'stored'");
  }

  @Test
  void aStoredAlertmanagerGetsThePagesAndItsSecretsAreNeverShown() throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    receiver.start();
    try {
      String host = "127.0.0.1:" + receiver.getAddress().getPort();
      String set = succeed("config", "set", "alertmanager", "http://u:secret@" + host + "/secret");
      succeed("alarms", "test");

      assertThat(requests).contains("/secret/api/v2/alerts");
      assertThat(
              List.of(
                  set,
                  succeed("config", "list", "--json"),
                  succeed("config", "reset", "alertmanager")))
          .allSatisfy(output ->
              assertThat(output).contains("'http://" + host + "'").doesNotContain("secret"));
    } finally {
      receiver.stop(0);
    }
  }

  @Test
  void theManualListsEverySettingWithItsScope() throws IOException {
    List<String> manual = Files.readAllLines(Path.of("../docs/reference/configuration.md"));
    List<String[]> rows =
        succeed("config", "list").lines().skip(1).map(line -> line.split(" +", -1)).toList();

    for (String scope : List.of("cluster", "local")) {
      String row =
          manual.stream()
              .filter(line -> line.matches("(?i)\\| " + scope + " \\|.*"))
              .findFirst()
              .orElseThrow();
      assertThat(Pattern.compile("`([a-z-]+)`").matcher(row).results().map(each -> each.group(1)))
          .containsExactlyInAnyOrderElementsOf(
              rows.stream().filter(each -> each[1].equals(scope)).map(each -> each[0]).toList());
    }
  }
}
