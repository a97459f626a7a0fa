package dev.evenkeel.platform.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.ManualEnvironment;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RoutineTest {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ManualEnvironment environment = new ManualEnvironment();
  private final AtomicInteger done = new AtomicInteger();
  private final Routine routine = new Routine(environment.tasks(), "test", INTERVAL, this::job);

  @AfterEach
  void end() {
    environment.close();
  }

  private void job() {
    if (done.incrementAndGet() == 3) {
      routine.close();
    }
  }

  @Test
  void waitsFirstThenRepeatsUntilClosed() throws InterruptedException {
    routine.start();
    environment.awaitPause();
    assertThat(done).hasValue(0);
    environment.endPauses();
    environment.awaitTermination();
    assertThat(done).hasValue(3);
    assertThat(routine.isClosed()).isTrue();
  }

  @Test
  void doesNotRunIfClosedDuringTheDelay() throws InterruptedException {
    routine.start();
    environment.awaitPause();
    routine.close();
    environment.endPauses();
    environment.awaitTermination();
    assertThat(done).hasValue(0);
  }

  @Test
  void stopsWithTheEnvironment() throws InterruptedException {
    routine.start();
    environment.awaitPause();
    environment.close();
    environment.awaitTermination();
    assertThat(done).hasValue(0);
  }

  @Test
  void onDemandRoutineRunsAtStartAndWhenWoken() throws InterruptedException {
    BlockingQueue<String> jobs = new LinkedBlockingQueue<>();
    Routine onDemand = Routine.onDemand(environment.tasks(), "test", () -> jobs.add("done"));
    onDemand.start();
    assertThat(jobs.poll(10, TimeUnit.SECONDS)).isEqualTo("done");
    onDemand.wake();
    assertThat(jobs.poll(10, TimeUnit.SECONDS)).isEqualTo("done");
    onDemand.close();
    environment.awaitTermination();
    assertThat(jobs).isEmpty();
  }

  @Test
  void delayedWakeUpsAreCoalesced() throws InterruptedException {
    BlockingQueue<String> jobs = new LinkedBlockingQueue<>();
    Routine onDemand = Routine.onDemand(environment.tasks(), "test", () -> jobs.add("done"));
    onDemand.start();
    assertThat(jobs.poll(10, TimeUnit.SECONDS)).isEqualTo("done");
    onDemand.wakeAfter(INTERVAL);
    onDemand.wakeAfter(INTERVAL);
    assertThat(environment.runTimers()).isEqualTo(1);
    assertThat(jobs.poll(10, TimeUnit.SECONDS)).isEqualTo("done");
    onDemand.close();
  }
}
