package dev.evenkeel.data.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The endpoints and keys that canaries probe. Every response to `DescribeCanaries` has these
/// members.
///
/// @param endpoints those of the processes that are serving
/// @param problem why the canary table does not exist; the other optional members describe it
/// @param tableId changes when the table is replaced
/// @param targets one for each node that leads a partition of the table

public record CanaryPlan(
    List<Endpoint> endpoints,
    @Nullable String problem,
    @Nullable String table,
    @Nullable Long tableId,
    @Nullable List<Key> targets) {
  /// @param shared whether other machines can use the endpoint
  public record Endpoint(int node, String url, boolean shared, String certificate) {}

  /// A partition key, and the node that leads its partition.
  public record Key(int leader, String key) {}
}
