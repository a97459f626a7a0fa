package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `evenkeel gameday` through a router, against a cluster that it has not started.
@Tag("chaos")
@Tag("deep")
class RealGameDayTest {
  private static final int ROUTER = RegionProcesses.NODES;
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Executable CURRENT = Executable.CURRENT;

  /// Records its call, and freezes or resumes the nodes in `$FROZEN`.
  private static final String FREEZE =
      """
      [ $EVENKEEL_FAULT_ACTION = start ] && signal=STOP || signal=CONT
      for node in ${FROZEN:-$EVENKEEL_FAULT_NODES}; do kill -s $signal $(cat pid-$node); done
      echo $EVENKEEL_FAULT_ACTION $EVENKEEL_FAULT $EVENKEEL_FAULT_HOSTS >>calls
      """;

  @TempDir private Path directory;
  private final List<Process> processes = new ArrayList<>();
  private RegionProcesses region;
  private String id = "";

  @BeforeEach
  void startCluster() throws Exception {
    region = new RegionProcesses(directory, RegionSetup.plain(), 1);

    region.start();
    for (int node = 0; node < RegionProcesses.NODES; node++) {
      Files.writeString(
          directory.resolve("pid-" + (node + 1)), Long.toString(region.node(node).pid()));
    }
    try (Connection connection = region.connect(ROUTER)) {
      Table.create(connection);
      Table.put(connection, "customer", "item", "value");
    }
    Await.until(
        LIMIT,
        "alarms are evaluated",
        () -> call("ListAlarms", "{}").body().contains("\"evaluated\":true"));
    Await.until(
        LIMIT,
        "the endpoints are known",
        () -> call("DescribeCanaries", "{}").body().split("\"url\"", -1).length > 4);
    id = (String) Objects.requireNonNull(call("DescribeUpgrade", "{}").json().get("clusterId"));
  }

  @AfterEach
  void stopCluster() throws IOException {
    processes.forEach(Process::destroyForcibly);
    read("output").lines().forEach(line -> System.out.println("chaos: " + line));
    region.close();
  }

  @Test
  void needsAConfirmationAndLeavesOnlyTheCustomersTable() throws Exception {
    assertEnds(start(FREEZE, "freeze"), 2, "pass --confirm " + id);
    assertEnds(start(FREEZE, "freeze", "--confirm", "0123"), 2, "pass --confirm " + id);
    assertThat(read("calls")).isEmpty();

    call("SilenceAlarm", "{\"Alarm\": \"ErrorBudgetBurn/region\", \"Seconds\": 600}");
    assertEnds(
        start(FREEZE, "freeze", "overload", "--hold", "4s", "--confirm", id),
        0,
        "The game day passed");

    assertThat(read("calls")).isEqualTo("start freeze 127.0.0.1\nundo freeze 127.0.0.1\n");
    assertOnlyTheCustomersTableRemains();
  }

  @Test
  void stopsAndUndoesItsFaultWhenAnAlarmFires() throws Exception {
    assertEnds(
        start("FROZEN='2 3'\n" + FREEZE, "freeze:3", "--hold", "8m", "--confirm", id),
        7,
        "stopped after 1 of 3 faults: the alarm");

    assertThat(read("calls").lines()).hasSize(2);
    assertOnlyTheCustomersTableRemains();
  }

  @Test
  void undoesItsFaultWhenItIsTerminatedOrKilled() throws Exception {
    call("SilenceAlarm", "{\"Alarm\": \"ErrorBudgetBurn\", \"Seconds\": 600}");
    Process terminated = start(FREEZE, "freeze", "--hold", "8m", "--confirm", id);
    awaitCalls(1);
    terminated.destroy();
    assertEnds(terminated, 143, "stopped after 1 of 1 faults: interrupted");
    assertThat(read("calls").lines()).hasSize(2);
    assertOnlyTheCustomersTableRemains();

    Await.until(LIMIT, "a healthy cluster", () -> region.state(ROUTER).equals("sound"));
    Process killed = start(FREEZE, "freeze", "--hold", "8m", "--confirm", id);
    awaitCalls(3);
    killed.destroyForcibly();
    awaitCalls(4);
    assertThat(
            read("calls")
                .lines()
                .map(line -> line.split(" ", -1)[0])
                .collect(Collectors.joining(" ")))
        .isEqualTo("start undo start undo");
  }

  private void awaitCalls(int count) throws Exception {
    Await.until(LIMIT, count + " calls", () -> read("calls").lines().count() >= count);
  }

  private void assertOnlyTheCustomersTableRemains() throws Exception {
    // The router's list can lag by a few seconds.
    Await.until(
        Duration.ofSeconds(20),
        "only the customer's table is listed",
        () -> List.of(Table.NAME).equals(call("ListTables", "{}").json().get("TableNames")));
    try (Connection connection = region.connect(ROUTER)) {
      assertThat(Table.scan(connection, Table.NAME)).hasSize(1);
    }
  }

  private Response call(String operation, String body) throws IOException {
    try (Connection connection = region.connect(ROUTER)) {
      return connection.call(operation, body);
    }
  }

  private Process start(String faultCommand, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "gameday",
                "--endpoint",
                region.node(ROUTER).endpoint(),
                "--rate",
                "60",
                "--fault-command",
                faultCommand));
    command.addAll(List.of(arguments));
    processes.add(CURRENT.start(directory, command));
    return processes.getLast();
  }

  private String read(String file) throws IOException {
    return Files.exists(directory.resolve(file)) ? Files.readString(directory.resolve(file)) : "";
  }

  private void assertEnds(Process process, int status, String text) throws Exception {
    assertThat(process.waitFor(LIMIT)).as("the command ends").isTrue();
    assertThat(process.exitValue()).as(read("output")).isEqualTo(status);
    assertThat(read("output")).contains(text);
  }
}
