package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.Partition;
import java.util.List;

/// The request was not executed, because the replica is not its group's leader or the data has
/// moved to another partition. The router retries elsewhere; API clients never see this outcome.
///
/// @param hint the leader as far as the replica knows, or 0 if unknown
/// @param children the partitions that replaced the requested one; empty if it was not split
public record NotLeader(long hint, List<Partition> children)
    implements WriteOutcome,
        ReadOutcome,
        PageOutcome,
        SearchOutcome,
        ChangesOutcome,
        VersionsOutcome,
        MultiReadOutcome,
        DescriptionOutcome {
  public NotLeader {
    children = List.copyOf(children);
  }

  public NotLeader(long hint) {
    this(hint, List.of());
  }

  /// Whether the partition was split, so that the caller must look up the key's partition again.
  public boolean isSplit() {
    return !children.isEmpty();
  }
}
