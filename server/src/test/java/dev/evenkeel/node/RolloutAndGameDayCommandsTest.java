package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what `evenkeel rollout` and `evenkeel gameday` reject before they change anything.
class RolloutAndGameDayCommandsTest extends NodeCommands {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          rollout --to 2 --check true --restart true                          | 2 | pass --from, --to, --check and --restart
          rollout --from 1 --to 2 --restart true                 | 2 | --check and --restart
          rollout --from 2 --to 2 --check true --restart true                 | 2 | are both '2'
          rollout --from 1 --to 2 --check true --restart true --bake 0        | 2 | at least 1s
          rollout --from 1 --to 2 --check true --restart true --bake 10       | 2 | a duration such as
          rollout --from 1 --to 2 --check true --restart true --max-slowdown NaN | 2 | must be above 1
          rollout --from 1 --to 2 --check true --restart true --router db     | 2 | --router
          rollout --from 1 --to 2 --check true --restart true --node-url 1=db | 2 | --node-url
          rollout --from 1 --to 2 --check true --restart true                 | 1 | single-process mode
          rollout status                                         | 1 | no rollout found
          rollout pause                                          | 1 | no rollout found
          rollout resume                                         | 1 | no rollout found
          rollout abort                                          | 1 | no rollout found
          gameday flood                                          | 2 | unknown fault 'flood'; choose from power-off, crash
          gameday freeze:0                                       | 2 | invalid count in 'freeze:0'
          gameday freeze:600 crash:401                           | 2 | at most 1000 faults
          gameday freeze:1000 --hold 8m                          | 2 | more than 5 million requests
          gameday --hold 9m                                      | 2 | --hold
          gameday --rate 0                                       | 2 | --rate
          gameday --nodes 2                                      | 2 | --nodes
          gameday --executable /no/such/file                     | 2 | is not an executable file
          gameday --report /no/such/report.html                  | 2 | cannot write the file
          gameday --endpoint http://127.0.0.1:1                  | 2 | needs --fault-command and --confirm
          gameday --confirm abc                                  | 2 | needs --fault-command and --confirm
          gameday --fault-command true                           | 2 | name the faults
          gameday lose-quorum --fault-command true               | 2 | only on a disposable local cluster
          gameday lose-quorum power-off                          | 2 | cannot be combined
          gameday crash --fault-command true --nodes 6           | 2 | only for a local cluster
          gameday crash --fault-command true                     | 1 | single-process mode
          """)
  void rejectsInvalidRequests(String command, int status, String message) {
    List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
    if (command.startsWith("rollout")) {
      arguments.addAll(List.of("--state", directory.resolve("state.json").toString()));
    }
    assertThat(run(arguments.toArray(String[]::new))).as(errors()).isEqualTo(status);
    assertThat(errors()).contains(message).hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[", "{}", "{\"format\": 2}", "{\"format\": 1}"})
  void aDamagedStateFileIsReportedAndKept(String content) throws IOException {
    Path state = Files.writeString(directory.resolve("state.json"), content);
    assertThat(
            run(
                "rollout",
                "--from",
                "1",
                "--to",
                "2",
                "--check",
                "true",
                "--restart",
                "true",
                "--state",
                state.toString()))
        .isEqualTo(1);
    assertThat(errors()).contains("cannot read " + state);
    assertThat(state).hasContent(content);
  }
}
