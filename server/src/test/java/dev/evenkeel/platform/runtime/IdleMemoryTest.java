package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IdleMemoryTest {
  private static final HotSpotDiagnosticMXBean JVM =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

  private final HeapSizing heap = new HeapSizing();
  private Duration cpuTime = Duration.ZERO;
  private int cacheReleases;
  private int trims;
  private final IdleMemory memory =
      new IdleMemory(() -> cpuTime, heap::setBusy, () -> cacheReleases++, () -> trims++);

  @AfterEach
  void restoreOptions() {
    heap.setBusy(false);
    JVM.setVMOption("G1PeriodicGCInterval", "0");
  }

  private static List<String> heapOptions() {
    return Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio", "G1PeriodicGCInterval")
        .map(name -> JVM.getVMOption(name).getValue())
        .toList();
  }

  @Test
  void heapShrinksOnlyWhileTheProcessIsIdle() {
    JVM.setVMOption("G1PeriodicGCInterval", "30000");
    List<String> idle = heapOptions();
    pollAfter(Duration.ofSeconds(9));
    assertThat(heapOptions()).containsExactly("70", "100", "0");
    pollAfter(Duration.ZERO);
    assertThat(heapOptions()).isEqualTo(idle);
  }

  private void pollAfter(Duration work) {
    cpuTime = cpuTime.plus(work);
    memory.poll();
  }

  @Test
  void trimsSeveralTimesAfterBecomingIdle() {
    pollAfter(Duration.ofSeconds(9));
    pollAfter(Duration.ofSeconds(9));
    assertThat(trims + cacheReleases).isZero();
    pollAfter(Duration.ofMillis(100));
    assertThat(trims).isEqualTo(1);
    for (int poll = 0; poll < 100; poll++) {
      pollAfter(Duration.ofMillis(100));
    }
    assertThat(trims).isEqualTo(6);
    assertThat(cacheReleases).isEqualTo(1);
    pollAfter(Duration.ofSeconds(2));
    pollAfter(Duration.ZERO);
    assertThat(trims).isEqualTo(7);
    assertThat(cacheReleases).isEqualTo(2);
  }

  @Test
  void nativeTrimSucceeds() {
    IdleMemory.trim();
    IdleMemory.ofProcess(() -> {}).poll();
  }
}
