package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class YieldingThreadsTest {
  private static final Path OWN = Path.of("/proc/thread-self/sched");
  private static final String LONG_SLICE = "se.slice +: +" + YieldingThreads.SLICE.toNanos();

  @Test
  void onlyBackgroundThreadsGetALongSlice() throws Exception {
    assumeTrue(
        Files.exists(OWN) && Files.readString(OWN).contains("se.slice"),
        "the kernel does not report time slices");

    assertThat(stateAfterAPoll("long-step-1")).containsPattern(LONG_SLICE);
    assertThat(stateAfterAPoll("read-1")).containsPattern(LONG_SLICE);
    assertThat(stateAfterAPoll("http-1")).doesNotContainPattern(LONG_SLICE);
  }

  private static String stateAfterAPoll(String threadName) throws Exception {
    FutureTask<String> state =
        new FutureTask<>(() -> {
          new YieldingThreads().poll();
          return Files.readString(OWN);
        });
    Thread.ofPlatform().name(threadName).start(state);
    return state.get();
  }
}
