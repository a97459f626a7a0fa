package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests when an event loop wakes the thread of a dedicated executor.
class WakeupBatchTest {
  private static final int TASKS = 3;

  private final CountDownLatch remaining = new CountDownLatch(TASKS);
  private final DedicatedExecutor executor =
      new DedicatedExecutor(
          "turn-test",
          new FatalErrors(bug -> {
            throw new AssertionError(bug);
          }));

  @BeforeEach
  void putToSleep() {
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    executor.execute(() -> thread.complete(Thread.currentThread()));
    Await.value(thread.join()::getState, Thread.State.WAITING::equals);
  }

  @AfterEach
  void close() {
    executor.close();
  }

  /// Uses a new thread, because registering a thread as an event loop cannot be undone.
  private static void onNewThread(Runnable body) {
    CompletableFuture.runAsync(body, task -> Thread.ofPlatform().start(task)).join();
  }

  private void submitTasks() {
    for (int i = 0; i < TASKS; i++) {
      executor.execute(remaining::countDown);
    }
  }

  @Test
  void wakesOnceAtTheEndOfTheIteration() throws InterruptedException {
    onNewThread(() -> {
      Queue<Runnable> loop = new ArrayDeque<>();
      WakeupBatch.register(loop::add);
      submitTasks();
      assertThat(loop).hasSize(1);
      assertThat(remaining.getCount()).isEqualTo(TASKS);
      loop.remove().run();
    });
    assertThat(remaining.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void runsEachWakeupOncePerIteration() {
    List<String> woken = new ArrayList<>();
    Runnable first = () -> woken.add("first");
    Runnable second = () -> woken.add("second");
    onNewThread(() -> {
      Queue<Runnable> loop = new ArrayDeque<>();
      WakeupBatch.register(loop::add);
      List.of(first, second, first).forEach(WakeupBatch::wake);
      loop.remove().run();
      WakeupBatch.wake(first);
      loop.remove().run();
    });
    assertThat(woken).containsExactly("first", "second", "first");
  }

  @Test
  void wakesImmediatelyIfTheLoopHasShutDown() throws InterruptedException {
    onNewThread(() -> {
      WakeupBatch.register(_ -> {
        throw new RejectedExecutionException();
      });
      submitTasks();
    });
    assertThat(remaining.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void wakesImmediatelyOutsideAnEventLoop() throws InterruptedException {
    onNewThread(this::submitTasks);
    assertThat(remaining.await(30, TimeUnit.SECONDS)).isTrue();
  }
}
