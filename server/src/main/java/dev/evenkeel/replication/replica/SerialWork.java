package dev.evenkeel.replication.replica;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// A task that runs on a replica's serial executor while the caller waits for its result.
interface SerialWork<T> {
  T run() throws IOException;

  /// Runs the task and blocks until it completes. Any exception other than IOException is a bug and
  /// propagates on the executor.
  ///
  /// @throws java.util.concurrent.CompletionException wrapping the task's IOException
  static <T> T await(Executor serial, SerialWork<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    serial.execute(() -> {
      try {
        result.complete(work.run());
      } catch (IOException e) {
        result.completeExceptionally(e);
      }
    });
    return result.join();
  }
}
