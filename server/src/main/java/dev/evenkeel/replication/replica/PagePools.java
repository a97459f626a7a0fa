package dev.evenkeel.replication.replica;

import dev.evenkeel.platform.environment.Tasks;

/// Where a node reads the slices of its pages.
///
/// @param first for the first slice, which is short. Many can wait for the disk at once.
/// @param later for the longer slices that follow. Few run at once, so that they leave cores free.
/// @param searches for vector searches, which rarely wait for the disk. One index gets half of the
///   cores, of which each has two read threads.
public record PagePools(PageQueue first, PageQueue later, PageQueue searches) {
  public static PagePools of(Tasks tasks) {
    return new PagePools(
        new PageQueue(tasks.lookups(), tasks.lookupThreads()),
        new PageQueue(tasks.reads(), tasks.readThreads()),
        new PageQueue(tasks.reads(), tasks.readThreads() / 2));
  }
}
