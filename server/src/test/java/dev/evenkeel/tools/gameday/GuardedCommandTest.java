package dev.evenkeel.tools.gameday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardedCommandTest {
  @TempDir private Path directory;

  /// @param rest runs after the action has been recorded
  private GuardedCommand start(String rest, Duration timeout) throws Exception {
    return GuardedCommand.start(
        "echo $EVENKEEL_FAULT_ACTION >>\"$LOG\"; " + rest,
        Map.of("LOG", directory.resolve("it's a log").toString()),
        timeout);
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(directory.resolve("it's a log"));
  }

  @Test
  void undoesTheFaultOnlyWhenAsked() throws Exception {
    GuardedCommand command = start("cat", Duration.ofMinutes(1));
    assertThat(calls()).containsExactly("start");
    command.undo();
    assertThat(calls()).containsExactly("start", "undo");
  }

  @Test
  void undoesAFaultThatFailedToStart() throws Exception {
    assertThatThrownBy(
            () -> start("[ $EVENKEEL_FAULT_ACTION = undo ] || exit 3", Duration.ofMinutes(1)))
        .hasMessageContaining("exited with status 3");
    assertThat(calls()).containsExactly("start", "undo");
  }

  @Test
  @Tag("extended")
  void undoesAFaultWhoseStartHangs() throws Exception {
    assertThatThrownBy(
            () -> start("[ $EVENKEEL_FAULT_ACTION = undo ] || sleep 600", Duration.ofSeconds(3)))
        .hasMessageContaining("timed out");
    assertThat(calls()).containsExactly("start", "undo");
  }

  @Test
  @Tag("extended")
  void reportsAFaultThatCannotBeUndone() throws Exception {
    GuardedCommand command = start("[ $EVENKEEL_FAULT_ACTION = start ]", Duration.ofMinutes(1));
    assertThatThrownBy(command::undo).hasMessageContaining("may still be in place");
    assertThat(calls()).containsExactly("start", "undo", "undo", "undo");
  }
}
