package dev.evenkeel.cluster.catalogue;

import java.util.List;

/// Reports one family of long-running operations to operators. The owner of the operations
/// implements it.
public interface JobSource {
  /// Returns the operations for `/status` without blocking. The result may be a few seconds old.
  List<JobStatus> cachedJobs();

  /// Returns the current operations for `ListJobs`. May block.
  default List<JobStatus> jobs() {
    return cachedJobs();
  }
}
