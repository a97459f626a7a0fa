package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class QueueProbeTest {
  private final Queue<Runnable> queue = new ArrayDeque<>();
  private long now;
  private final QueueProbe probe = new QueueProbe(queue::add, () -> now);

  @Test
  void aStallShowsOnceAfterItHasEnded() {
    probe.poll();
    now += 700;
    assertThat(probe.poll()).isZero();
    assertThat(queue).hasSize(1);

    queue.remove().run();
    assertThat(probe.poll()).isEqualTo(700);

    queue.remove().run();
    assertThat(probe.poll()).isZero();
  }
}
