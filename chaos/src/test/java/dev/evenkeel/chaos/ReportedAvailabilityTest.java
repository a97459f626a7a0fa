package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the reported availability with the load generator's own count, while processes are
/// killed.
@Tag("chaos")
@Tag("deep")
class ReportedAvailabilityTest {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final int ROUTER = 3;
  private static final int CLIENTS = 16;

  private final AtomicLong requests = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private volatile boolean isLoading;

  @TempDir private Path directory;

  private interface Faults {
    void inject() throws Exception;
  }

  private void underLoad(RegionProcesses region, Faults faults) throws Exception {
    isLoading = true;
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CLIENTS; i++) {
        String owner = "owner-" + i;
        clients.execute(() -> write(region, owner));
      }
      try {
        Await.sleep(Duration.ofSeconds(10));
        faults.inject();
      } finally {
        isLoading = false;
      }
    }
  }

  private void write(RegionProcesses region, String owner) {
    try (Connection connection = region.connect(ROUTER)) {
      while (isLoading) {
        failures.addAndGet(Table.put(connection, owner, "name", "value").isSuccess() ? 0 : 1);
        requests.incrementAndGet();
        Await.sleep(Duration.ofMillis(20));
      }
    } catch (IOException _) {
      // The router has been killed.
    }
  }

  private static Map<?, ?> report(RegionProcesses region) throws Exception {
    return Json.strings(
        Executable.CURRENT
            .run(
                Map.of(),
                "availability",
                Table.NAME,
                "--json",
                "--endpoint",
                region.node(2).endpoint())
            .output());
  }

  private static long reported(Map<?, ?> report, String member) {
    return Long.parseLong(
        String.valueOf(
            Json.at(((List<?>) Objects.requireNonNull(report.get("series"))).getFirst(), member)));
  }

  @Test
  void theCountsMatchOrTheWindowIsIncomplete() throws Exception {
    try (RegionProcesses region = new RegionProcesses(directory, RegionSetup.plain(), 1)) {

      region.start();
      try (Connection connection = region.connect(ROUTER)) {
        Table.create(connection);
      }
      underLoad(
          region,
          () -> {
            region.kill(0);
            region.kill(1);
            Await.sleep(Duration.ofSeconds(20));
            region.launch(0);
            region.restart(1);
            Await.sleep(Duration.ofSeconds(20));
          });

      assertThat(failures).hasPositiveValue();
      Await.until(
          LIMIT, "all requests", () -> reported(report(region), "requests") >= requests.get());
      Map<?, ?> report = report(region);
      System.out.printf(
          "chaos: %s of %s requests failed; reported: %s%n",
          failures, requests, report.get("series"));
      assertThat(reported(report, "requests")).isEqualTo(requests.get());
      assertThat(reported(report, "failures")).isEqualTo(failures.get());
      assertThat(String.valueOf(report.get("incomplete"))).doesNotContain("router");

      underLoad(region, () -> region.kill(ROUTER));

      Await.until(
          LIMIT,
          "an incomplete window",
          () -> String.valueOf(report(region).get("incomplete")).contains("router"));
      assertThat(reported(report(region), "requests"))
          .isLessThanOrEqualTo(requests.get() + CLIENTS);
    }
  }
}
