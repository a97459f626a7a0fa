package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.Bugs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Runs jobs that block on the object store in parallel, on a bounded number of threads.
public final class Parallel {
  private Parallel() {}

  /// A unit of work.
  public interface Job {
    void run() throws IOException;
  }

  /// Runs all jobs, even if some fail.
  ///
  /// @param name the thread name
  /// @throws IOException wrapping the last failure
  public static void run(Tasks tasks, Bugs bugs, String name, int concurrency, List<Job> jobs)
      throws IOException {
    AtomicInteger next = new AtomicInteger();
    AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (int worker = 0; worker < Math.min(concurrency, jobs.size()); worker++) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      ends.add(end);
      tasks.fork(
          name,
          () -> {
            for (int job = next.getAndIncrement();
                job < jobs.size();
                job = next.getAndIncrement()) {
              @Nullable Exception found = failure(jobs.get(job));
              if (found != null) {
                bugs.reportIfUnexpected("job " + name + " failed", found);
                failure.set(found);
              }
            }
            end.complete(null);
          });
    }
    ends.forEach(CompletableFuture::join);
    @Nullable Exception found = failure.get();
    if (found != null) {
      throw new IOException(Bugs.describe(found), found);
    }
  }

  private static @Nullable Exception failure(Job job) {
    try {
      job.run();
      return null;
    } catch (IOException | RuntimeException e) {
      return e;
    }
  }
}
