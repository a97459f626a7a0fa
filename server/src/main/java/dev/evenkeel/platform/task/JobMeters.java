package dev.evenkeel.platform.task;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Counts the bytes of the parts of jobs that this process is working on. The catalogue records
/// only complete parts, which can take many minutes. Thread-safe.
public final class JobMeters {
  private final List<Meter> open = new CopyOnWriteArrayList<>();

  /// The progress of one part, or of several together.
  ///
  /// @param job identifies the job on all nodes
  /// @param totalBytes the size of the whole job, or 0 if it is unknown
  /// @param sinceMillis when the job began, if the catalogue does not record it; otherwise 0
  public record Reading(String job, long doneBytes, long totalBytes, long sinceMillis) {
    public Reading(String job, long doneBytes) {
      this(job, doneBytes, 0, 0);
    }

    public Reading plus(Reading other) {
      return new Reading(
          job,
          doneBytes + other.doneBytes,
          Math.max(totalBytes, other.totalBytes),
          Math.max(sinceMillis, other.sinceMillis));
    }
  }

  /// Counts one part until it is closed.
  public final class Meter implements AutoCloseable {
    private final String job;
    private final AtomicLong doneBytes = new AtomicLong();
    private final long sinceMillis;
    private volatile long totalBytes;

    private Meter(String job, long sinceMillis) {
      this.job = job;
      this.sinceMillis = sinceMillis;
    }

    public void add(long bytes) {
      doneBytes.addAndGet(bytes);
    }

    /// Records that the part starts again.
    public void reset() {
      doneBytes.set(0);
    }

    /// Sets the size of the whole job.
    public void setTotal(long bytes) {
      totalBytes = bytes;
    }

    @Override
    public void close() {
      open.remove(this);
    }
  }

  public Meter open(String job) {
    return open(job, 0);
  }

  /// Announces the next attempt of a failed job until the meter is closed.
  public Meter openRetry(String job, long atMillis) {
    return open(retryMeter(job), atMillis);
  }

  /// Names the reading whose `sinceMillis` is the time of a job's next attempt.
  public static String retryMeter(String job) {
    return "retry " + job;
  }

  private Meter open(String job, long sinceMillis) {
    Meter meter = new Meter(job, sinceMillis);
    open.add(meter);
    return meter;
  }

  public Stream<Reading> read() {
    return open.stream()
        .map(
            each -> new Reading(each.job, each.doneBytes.get(), each.totalBytes, each.sinceMillis));
  }
}
