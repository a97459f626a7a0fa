package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReaderPoolTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private static ReaderPool pool(int threads, Duration idleTimeout) {
    return new ReaderPool(threads, idleTimeout, Thread.ofPlatform().daemon().factory());
  }

  @Test
  void blockedTasksGetAllThreadsAndNoMore() throws InterruptedException {
    ReaderPool pool = pool(20, LONG);
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    Semaphore started = new Semaphore(0);
    Semaphore disk = new Semaphore(0);
    for (int i = 0; i < 50; i++) {
      pool.execute(() -> {
        threads.add(Thread.currentThread());
        started.release();
        disk.acquireUninterruptibly();
      });
    }
    started.acquire(20);
    disk.release(50);
    pool.close();
    assertThat(pool.awaitTermination(LONG)).isTrue();
    assertThat(started.availablePermits()).isEqualTo(30);
    assertThat(threads).hasSize(20);
  }

  @Test
  void noTaskIsLostWhileThreadsTimeOut() throws InterruptedException {
    ReaderPool pool = pool(3, Duration.ofNanos(20_000));
    AtomicInteger ran = new AtomicInteger();
    for (int round = 0; round < 1_000; round++) {
      CountDownLatch done = new CountDownLatch(4);
      IntStream.range(0, 4)
          .parallel()
          .forEach(_ ->
              pool.execute(() -> {
                ran.incrementAndGet();
                done.countDown();
              }));
      done.await();
    }
    assertThat(pool.awaitTermination(LONG)).isTrue();
    assertThat(ran).hasValue(4_000);
  }
}
