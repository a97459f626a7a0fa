package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.platform.environment.ManualEnvironment;
import dev.evenkeel.platform.task.JobPace;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class JobPaceStoreTest {
  private final InMemorySystemTable items = new InMemorySystemTable();

  @Test
  void aPauseHoldsBeforeARestartedProcessHasReadIt() {
    try (ManualEnvironment environment = new ManualEnvironment()) {
      open(environment).set(JobPace.PAUSED, Duration.ofHours(1));

      assertThat(open(environment).cached()).isEqualTo(JobPace.PAUSED);
    }
  }

  private JobPaceStore open(ManualEnvironment environment) {
    return new JobPaceStore(items, Catalogue.open(items), environment.clock(), () -> {});
  }
}
