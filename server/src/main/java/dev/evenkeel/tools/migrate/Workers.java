package dev.evenkeel.tools.migrate;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Virtual threads that fail together. Closing interrupts them and waits until they have ended.
final class Workers implements AutoCloseable {
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();

  interface Task {
    void run() throws IOException, InterruptedException;
  }

  /// Runs tasks in parallel until all have ended or one has failed.
  static void runAll(List<Task> tasks) throws IOException, InterruptedException {
    try (Workers workers = new Workers()) {
      workers.await(
          CompletableFuture.allOf(
              tasks.stream().map(workers::fork).toList().toArray(new CompletableFuture<?>[0])));
    }
  }

  /// Returns a future that completes if the task succeeds.
  CompletableFuture<Void> fork(Task task) {
    CompletableFuture<Void> success = new CompletableFuture<>();
    threads.execute(() -> {
      try {
        task.run();
        success.complete(null);
      } catch (IOException | InterruptedException | RuntimeException | Error e) {
        failure.completeExceptionally(e);
      }
    });
    return success;
  }

  void start(Task task) {
    var _ = fork(task);
  }

  /// Throws the first failure of any task.
  void check() throws IOException, InterruptedException {
    if (failure.isDone()) {
      await(failure);
    }
  }

  /// Waits for a future, unless a task fails first.
  void await(CompletableFuture<Void> success) throws IOException, InterruptedException {
    try {
      CompletableFuture.anyOf(failure, success).get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException cause -> throw cause;
        case InterruptedException cause -> throw cause;
        case null, default -> throw new IllegalStateException("a task failed", e.getCause());
      }
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
