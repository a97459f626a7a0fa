package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Takes and restores backups while clients write and nodes crash.
@ExtendWith(Silence.class)
@Tag("extended")
class BackupUnderLoadTest {
  private static final int CLIENTS = 8;
  private static final Pattern ARN = Pattern.compile("\"BackupArn\":\"([^\"]+)\"");
  private static final Pattern KEY = Pattern.compile("\"S\":\"(\\d+)\"");

  /// The numbers of the items whose writes were acknowledged.
  private final Set<Integer> acknowledged = new TreeSet<>();

  private int sent;
  private boolean writes = true;

  private void write(Calls run) {
    if (writes) {
      int number = sent++;
      run.region.call(
          "PutItem",
          "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"" + number + "\"}}}",
          response -> {
            if (response.isOk()) {
              acknowledged.add(number);
            }
            write(run);
          });
    }
  }

  /// A backup contains every write acknowledged before it was requested, and nothing that was never
  /// written.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void aBackupHasEverythingThatWasAcknowledgedBeforeIt(long seed) {
    Calls now = Calls.start(seed, 3, 3);
    Simulator simulator = now.simulator;
    now.create("tab");
    for (int i = 0; i < CLIENTS; i++) {
      write(now);
    }
    now.await(() -> acknowledged.size() > 200);
    Set<Integer> before = new TreeSet<>(acknowledged);
    ZonedNode victim = now.region.any(simulator.stream("victim"));
    simulator.after(
        simulator.stream("when").nextLong(Calls.SECOND / 20),
        "kill",
        () -> victim.machine().kill());
    Matcher arn = ARN.matcher(now.ok("CreateBackup", backup("tab")).body());
    assertThat(arn.find()).isTrue();
    now.await(() ->
        now.ok("DescribeBackup", "{\"BackupArn\":\"" + arn.group(1) + "\"}")
            .body()
            .contains("AVAILABLE"));
    writes = false;
    int last = sent;
    now.okOr(
        "TableAlreadyExistsException",
        "RestoreTableFromBackup",
        "{\"TargetTableName\":\"copy\",\"BackupArn\":\"" + arn.group(1) + "\"}");
    now.awaitActive("copy");
    Set<Integer> restored = new TreeSet<>();
    Matcher keys =
        KEY.matcher(now.ok("Scan", "{\"TableName\":\"copy\",\"ConsistentRead\":true}").body());
    while (keys.find()) {
      restored.add(Integer.valueOf(keys.group(1)));
    }
    assertThat(restored).as("seed %d", seed).containsAll(before);
    assertThat(restored).as("seed %d", seed).allMatch(number -> number < last);
  }

  private static String backup(String table) {
    return "{\"TableName\":\"" + table + "\",\"BackupName\":\"first\"}";
  }
}
