package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.Tasks;

/// A view of one timeline. It includes everything that was archived before its [Coverage] was read.
/// Obtain one from [ArchiveReaders]. Thread-safe.
public final class ArchiveReader implements AutoCloseable {
  private final Tasks tasks;
  private final Coverage coverage;
  private final JournalTail tail;
  private final Runnable release;

  ArchiveReader(Tasks tasks, Coverage coverage, JournalTail tail, Runnable release) {
    this.tasks = tasks;
    this.coverage = coverage;
    this.tail = tail;
    this.release = release;
  }

  Coverage coverage() {
    return coverage;
  }

  RegionArchive archive() {
    return coverage.archive();
  }

  ArchivedHistory history(long group) {
    return new ArchivedHistory(tasks, archive(), tail, group);
  }

  @Override
  public void close() {
    release.run();
  }
}
