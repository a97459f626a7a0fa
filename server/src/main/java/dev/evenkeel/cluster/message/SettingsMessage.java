package dev.evenkeel.cluster.message;

import java.util.List;

/// Collects the settings that must be equal in all processes.
public sealed interface SettingsMessage extends NodeMessage {
  /// Requests the [Values] of the receiver's process.
  ///
  /// @param includesPeers whether the receiver also collects those of its peers. Routers are not
  ///   connected to each other, so they ask a storage node to do that.
  record GetValues(boolean includesPeers) implements SettingsMessage {}

  record Values(List<Value> values) implements SettingsMessage {}

  /// The value of one setting in one process.
  ///
  /// @param node the number of the node or router
  /// @param text the value without its secrets
  /// @param source `cluster`, `flag`, `variable`, `file` or `default`
  /// @param digest equal for equal values, however they are written. A secret could be guessed from
  ///   it, so clients never receive it.
  record Value(int node, String name, String text, String source, String digest) {}
}
