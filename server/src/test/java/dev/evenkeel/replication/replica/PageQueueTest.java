package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PageQueueTest {
  @Test
  void quietTableDoesNotWaitBehindABacklog() {
    Queue<Runnable> pool = new ArrayDeque<>();
    PageQueue queue = new PageQueue(pool::add, 4);
    for (int round = 0; round < 2; round++) {
      List<Integer> served = new ArrayList<>();
      for (int table : List.of(1, 1, 1, 1, 1, 2)) {
        queue.execute(table, () -> served.add(table));
      }
      assertThat(pool).hasSize(3);
      while (!pool.isEmpty()) {
        pool.remove().run();
      }
      assertThat(served).containsExactly(1, 1, 2, 1, 1, 1);
    }
  }
}
