package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Runs the many requests that set up a benchmark, several at a time.
final class Concurrently {
  private static final int THREADS = 16;

  interface Request {
    void send(int index) throws IOException, BenchFailure;
  }

  private Concurrently() {}

  /// Sends the requests with indexes from `from` up to, but excluding, `to`.
  static void run(int from, int to, Request request) throws IOException {
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (Future<Integer> each :
          threads.invokeAll(
              IntStream.range(from, to)
                  .<Callable<Integer>>mapToObj(i ->
                      () -> {
                        request.send(i);
                        return i;
                      })
                  .toList())) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
