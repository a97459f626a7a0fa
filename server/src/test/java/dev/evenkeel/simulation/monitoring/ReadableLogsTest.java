package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.monitoring.ObservedRegion.MINUTE;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.control.status.HealthMonitor;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.UnreliableObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what an operator reads during an outage: the log lines of all processes, and the pages.
@Tag("extended")
class ReadableLogsTest {
  private static final String RECOVERY = ".*(again|is connected|would survive.*)";

  private final ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
  private final Logger logger = Logger.getLogger("dev.evenkeel");
  private final List<String> lines = new ArrayList<>();
  private final Handler handler =
      new StreamHandler() {
        @Override
        public void publish(LogRecord record) {
          lines.add(record.getMessage());
        }
      };

  private ObservedRegion start() {
    logger.setUseParentHandlers(false);
    logger.addHandler(handler);
    region.whenOpened((node, environment, database) -> {
      HealthMonitor monitor =
          DatabaseBuilder.healthMonitor(database, node.knownZones(), lines::add);
      new TaskRunner(environment, new Telemetry())
          .start(
              BackgroundTask.every(
                  "health-monitor", HealthMonitor.POLL_INTERVAL, monitor::runOnce));
    });
    return new ObservedRegion(region, true);
  }

  @AfterEach
  void end() {
    logger.removeHandler(handler);
    logger.setUseParentHandlers(true);
  }

  private List<String> during(ObservedRegion observed, long nanos) {
    lines.clear();
    observed.calls.sleep(nanos);

    return List.copyOf(lines);
  }

  private static List<String> pages(ObservedRegion observed) {
    return observed.delivered.stream()
        .filter(alarm -> alarm.symptom().severity().equals("page"))
        .map(alarm -> alarm.id() + " " + alarm.fields().get("state"))
        .toList();
  }

  @Test
  void anArchiveOutageIsSummarizedAndEndsOnlyOnce() {
    UnreliableObjects archive = new UnreliableObjects(new MemoryObjectStore(), region.simulator());
    archive.isReliable = true;
    region.archiveAll(archive);
    ObservedRegion observed = start();
    observed.calls.recovery(ObservedRegion.TABLE, true);
    for (int table = 0; table < 2; table++) {
      observed.calls.create("table" + table);
      observed.calls.recovery("table" + table, true);
    }
    observed.load(10 * SECOND, observed.nodes);
    observed.calls.sleep(20 * SECOND);
    archive.isDown = true;
    observed.calls.ok("CreateBackup", "{\"TableName\":\"orders\",\"BackupName\":\"nightly\"}");
    List<String> outage = during(observed, 6 * MINUTE);
    assertThat(outage)
        .filteredOn(line -> line.startsWith("a disaster would lose"))
        .hasSameSizeAs(region.nodes());
    // The simulated clocks drift apart during such a long run.
    assertThat(outage)
        .filteredOn(line ->
            !line.contains("the clock of node") && !line.startsWith("a disaster would lose"))
        .hasSizeLessThan(40)
        .anyMatch(
            line -> line.matches("task log-archiver has failed \\d+ times in .*Input/output error"))
        .noneMatch(line -> line.matches(".*(has not failed|no known problem).*"));
    archive.isDown = false;
    assertThat(during(observed, 70 * SECOND))
        .filteredOn(line -> line.startsWith("task log-archiver has not failed"))
        .hasSize(3);
  }

  @Test
  void aDeadNodeIsNeverLoggedAsRecovered() {
    ObservedRegion observed = start();
    observed.calls.ok("SetSetting", "{'Name':'rebuild-after','Value':'0'}");
    ZonedNode dead = observed.nodes.getLast();
    dead.machine().disk().fillUpTo(0);
    observed.calls.sleep(20 * SECOND);
    dead.stop();
    assertThat(during(observed, 30 * SECOND)).noneMatch(line -> line.matches(RECOVERY));
    observed.nodes.get(1).stop();
    assertThat(during(observed, 40 * SECOND)).noneMatch(line -> line.matches(RECOVERY));

    observed.nodes.get(1).resume(false);
    region.join(dead.zone());
    assertThat(during(observed, 40 * SECOND))
        .contains("node 2 is connected", "the region would survive the loss of zone a");
    observed.admin(observed.router, "DecommissionNode", "{'Node':3,'Lost':true}");
    assertThat(during(observed, 20 * SECOND))
        .filteredOn(line -> line.startsWith("node 3"))
        .hasSize(4)
        .containsOnly("node 3 is not a member of the cluster, and is no longer checked");
  }

  @Test
  void fullDisksPageOnce() {
    ObservedRegion observed = start();
    observed.load(SECOND, observed.nodes);
    observed.nodes.forEach(node -> node.machine().disk().fillUpTo(0));
    observed.calls.sleep(3 * MINUTE);
    assertThat(pages(observed)).containsExactly("RegionUnavailable/region firing");
    assertThat(observed.delivered.getFirst().text())
        .contains("nodes 1, 2, 3 have full or failed disks", "related alarms");
    assertThat(observed.calls.once(observed.router, "ListAlarms", "{}").body())
        .contains("DiskFull/node/3", "\"inhibitor\":\"RegionUnavailable/region\"");

    observed.nodes.forEach(node -> node.machine().disk().fillUpTo(Long.MAX_VALUE / 2));
    observed.calls.sleep(3 * MINUTE);
    assertThat(pages(observed))
        .containsExactly("RegionUnavailable/region firing", "RegionUnavailable/region resolved");

    // The budget alarm is still firing. Failures in the next window have another cause.
    observed.isLoading = false;
    observed.calls.sleep(3 * MINUTE);
    observed.reportCalls("bad", 100, 100);
    observed.awaitDelivery("ErrorBudgetBurn/region", true, MINUTE);
  }

  @Test
  void logLevelsAndSilencesNeedNoQuorum() {
    ObservedRegion observed = start();
    observed.nodes.get(1).stop();
    observed.nodes.get(2).stop();
    assertThat(
            observed
                .calls
                .once(observed.nodes.getFirst(), "SetLogLevel", "{\"Level\":\"debug\"}")
                .body()
                .replace('"', '\''))
        .contains(
            "{'node':1,'role':'node','level':'debug','error':''}",
            "{'node':2,'role':'node','level':'','error':'it is unreachable",
            "{'node':4,'role':'router','level':'debug','error':''}");
    observed.admin(observed.router, "SilenceAlarm", "{'Alarm':'DiskFull','Seconds':60}");
  }
}
