package dev.evenkeel.cluster.message;

import java.util.List;

/// Queries about a node's replicas, the region's health and hot keys.
public sealed interface MonitoringMessage extends NodeMessage {
  /// Requests the keys of a table that the receiver's clients have used most. The response is
  /// [HotKeys].
  ///
  /// @param regionWide whether the receiver should also query all other processes
  record GetHotKeys(long table, boolean regionWide) implements MonitoringMessage {}

  /// The response to [GetHotKeys].
  record HotKeys(List<KeyUsage> keys) implements MonitoringMessage {}

  /// Requests an [InventoryReport].
  record GetInventory() implements MonitoringMessage {}

  /// The response to [GetInventory].
  record InventoryReport(Inventory inventory) implements MonitoringMessage {}

  /// Requests a [VerdictReport].
  ///
  /// @param isFresh whether the verdict must be computed after the request arrives
  /// @param hopsLeft how many more times the request may be forwarded towards the system leader
  record GetVerdict(boolean isFresh, int hopsLeft) implements MonitoringMessage {}

  /// The response to [GetVerdict].
  record VerdictReport(HealthVerdict verdict) implements MonitoringMessage {}
}
