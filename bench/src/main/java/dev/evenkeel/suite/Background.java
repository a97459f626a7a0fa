package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Work that runs on its own thread while a load is measured.
final class Background {
  /// A task that can throw the same exceptions as a measurement.
  interface Work {
    void run() throws IOException, BenchFailure;
  }

  private final CompletableFuture<Void> result;

  Background(Work work) {
    result =
        CompletableFuture.runAsync(
            () -> {
              try {
                work.run();
              } catch (IOException | BenchFailure e) {
                throw new CompletionException(e);
              }
            },
            task -> Thread.ofPlatform().daemon().start(task));
  }

  boolean isDone() {
    return result.isDone();
  }

  void join() throws BenchFailure {
    try {
      result.join();
    } catch (CompletionException e) {
      throw new BenchFailure("%s", String.valueOf(e.getCause()));
    }
  }
}
