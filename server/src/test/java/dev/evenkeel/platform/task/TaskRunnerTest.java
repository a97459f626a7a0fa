package dev.evenkeel.platform.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.telemetry.CapturedWarnings;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.Simulator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Runs tasks in virtual time.
class TaskRunnerTest {
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final Simulator simulator = new Simulator(1);
  private final Telemetry telemetry = new Telemetry();
  private final CapturedWarnings warnings = CapturedWarnings.ofPackage(TaskRunner.class);
  private final AtomicBoolean isLeader = new AtomicBoolean();
  private TaskRunner runner;
  private int runs;
  private BackgroundTask.Body body = () -> {};

  @BeforeEach
  void begin() {
    SimulatedNode<TaskRunner> node =
        new SimulatedNode<>(
            simulator,
            "node",
            (environment, _) -> new TaskRunner(environment, telemetry, isLeader::get));
    node.start();
    simulator.await(() -> node.service() != null, 1_000_000_000);
    runner = Objects.requireNonNull(node.service());
  }

  @AfterEach
  void end() {
    warnings.close();
  }

  private void runOnce() throws IOException, InterruptedException {
    runs++;
    body.runOnce();
  }

  private BackgroundTask start(BackgroundTask task) {
    runner.start(task);
    return task;
  }

  private void passSeconds(double seconds) {
    AtomicBoolean isOver = new AtomicBoolean();
    long nanos = (long) (seconds * 1e9);
    simulator.after(nanos, "test", () -> isOver.set(true));
    simulator.await(isOver::get, 2 * nanos);
  }

  private double gauge(String name) {
    String prefix = "evenkeel_task_" + name + "_seconds{task=\"test\"} ";
    String line =
        telemetry
            .scrape()
            .lines()
            .filter(each -> each.startsWith(prefix))
            .findFirst()
            .orElseThrow();
    return Double.parseDouble(line.substring(prefix.length()));
  }

  @Test
  void periodicTaskWaitsFirstAndRepeatsUntilTheRunnerCloses() {
    start(BackgroundTask.every("test", INTERVAL, this::runOnce));
    passSeconds(1);
    assertThat(runs).isZero();
    assertThat(gauge("last_success")).isZero();
    passSeconds(4);
    assertThat(runs).isEqualTo(2);
    assertThat(gauge("last_success")).isPositive();
    runner.close();
    start(BackgroundTask.onDemand("late", this::runOnce));
    passSeconds(10);
    assertThat(runs).isEqualTo(2);
  }

  @Test
  void onDemandTaskRunsAtStartAndWhenWoken() {
    BackgroundTask task = start(BackgroundTask.onDemand("test", this::runOnce));
    passSeconds(10);
    assertThat(runs).isEqualTo(1);
    task.wake();
    passSeconds(1);
    assertThat(runs).isEqualTo(2);
    task.wakeAfter(INTERVAL);
    task.wakeAfter(INTERVAL.multipliedBy(2));
    passSeconds(10);
    assertThat(runs).as("delayed wake-ups are coalesced").isEqualTo(3);
  }

  @Test
  void failureIsRetriedAndLoggedOncePerOutage() {
    BackgroundTask.Body failing =
        () -> {
          throw new IOException("no disk");
        };
    body = failing;
    BackgroundTask task = start(BackgroundTask.onDemand("test", this::runOnce));
    passSeconds(5.5);
    assertThat(runs).isEqualTo(6);
    assertThat(warnings.messages()).containsExactly("task test failed, will retry: no disk");
    assertThat(gauge("failing")).isBetween(5.0, 6.0);
    assertThat(gauge("last_success")).isZero();

    body = () -> {};
    passSeconds(65);
    assertThat(runs).isEqualTo(7);
    assertThat(gauge("failing")).isZero();

    body = failing;
    task.wake();
    passSeconds(3);
    assertThat(warnings.messages()).hasSize(2);
  }

  @Test
  void anUncheckedIoErrorIsRetriedToo() {
    body =
        () -> {
          throw new UncheckedIOException(new IOException("no disk"));
        };
    start(BackgroundTask.onDemand("test", this::runOnce));
    passSeconds(2.5);
    assertThat(runs).isEqualTo(3);
  }

  @Test
  void idleRunsDoNotEndAnOutage() {
    start(BackgroundTask.every("test", INTERVAL, this::runOnce));
    body =
        () -> {
          if (runs % 8 == 1) {
            throw new IOException("cannot write object-" + runs);
          }
        };
    passSeconds(360);
    assertThat(warnings.messages())
        .hasSize(3)
        .startsWith("task test failed, will retry: cannot write object-1")
        .last()
        .asString()
        .startsWith("task test has failed 13 times in ");
  }

  @Test
  void failuresOfManyTablesAreLimited() {
    BackgroundTask task = start(BackgroundTask.every("test", INTERVAL, this::runOnce));
    body =
        () -> {
          for (int table = 0; table < 200; table++) {
            task.failed("cannot split table t" + table, new IOException("no disk"));
          }
        };
    passSeconds(70);
    assertThat(warnings.messages()).hasSize(11).anyMatch(line -> line.endsWith("(and 199 more)"));
  }

  @Test
  void unavailableGroupIsLoggedOnlyIfItLasts() {
    BackgroundTask task = start(BackgroundTask.every("test", INTERVAL, this::runOnce));
    body = () -> task.failed("cannot split partition 7", ApiException.internal("no leader"));
    passSeconds(9);
    assertThat(warnings.messages()).isEmpty();
    assertThat(gauge("failing")).isPositive();
    passSeconds(9);
    assertThat(warnings.messages())
        .singleElement()
        .asString()
        .startsWith("cannot split partition 7, will retry: ");
  }

  @Test
  void singletonTaskRunsOnlyOnTheSystemLeader() {
    AtomicInteger standbys = new AtomicInteger();
    start(
        BackgroundTask.every("test", INTERVAL, this::runOnce)
            .onSystemLeader(standbys::incrementAndGet));
    passSeconds(5);
    assertThat(runs).isZero();
    assertThat(gauge("last_success")).as("a skipped run is not a success").isZero();
    isLeader.set(true);
    passSeconds(2);
    assertThat(runs).isEqualTo(1);
    assertThat(standbys).hasValue(2);
  }

  @Test
  void otherExceptionsAreFatal() {
    body =
        () -> {
          throw new IllegalStateException("a bug");
        };
    start(BackgroundTask.onDemand("test", this::runOnce));
    assertThatThrownBy(() -> passSeconds(1)).hasStackTraceContaining("a bug");
  }
}
