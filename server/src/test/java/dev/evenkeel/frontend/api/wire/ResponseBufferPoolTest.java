package dev.evenkeel.frontend.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResponseBufferPoolTest {
  private static final int LARGE = 50_000;

  @Test
  void neverHandsOutArrayInUse() {
    Set<byte[]> taken = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int round = 0; round < 3; round++) {
      for (int i = 0; i < 40; i++) {
        assertThat(taken.add(ResponseBufferPool.take(LARGE))).isTrue();
      }
      taken.forEach(ResponseBufferPool::release);
      taken.clear();
    }
  }

  @Test
  void arraysAreLargeEnoughAndSmallOnesAreNotPooled() {
    for (int bytes : new int[] {0, 1_000, LARGE, ResponseBufferPool.ARRAY_BYTES, 1 << 20}) {
      assertThat(ResponseBufferPool.take(bytes)).hasSizeGreaterThanOrEqualTo(bytes);
    }
    assertThat(ResponseBufferPool.take(1_000)).hasSize(1_000);
  }

  @Test
  void reusedArrayDoesNotLeakPreviousResponse() {
    JsonOut former = JsonOut.start(LARGE).string("A", "x".repeat(LARGE)).finish();
    former.body().release(0);
    JsonOut out = JsonOut.start(LARGE).number("B", 1).finish();
    assertThat(new String(out.body().copy(), UTF_8)).isEqualTo("{\"B\":1}");
  }
}
