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
}
