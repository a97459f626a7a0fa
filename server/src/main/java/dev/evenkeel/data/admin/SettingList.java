package dev.evenkeel.data.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response to `ListSettings`: the settings that must be equal in all processes.
///
/// @param unknown the processes that did not report their settings, such as `node 3`
public record SettingList(List<Setting> settings, List<String> unknown) {
  /// @param scope `cluster` if a value can be stored, `local` if not, or `unknown` if the server's
  ///   release does not have the setting
  /// @param stored missing if the cluster stores no value
  /// @param differs whether the processes use different values
  /// @param values the values in force, starting with the most common one
  public record Setting(
      String name, String scope, @Nullable String stored, boolean differs, List<Value> values) {}

  /// @param value without its secrets, so different values may look the same
  /// @param source `cluster`, `flag`, `variable`, `file` or `default`
  public record Value(String value, String source, List<String> processes) {}

  /// The response to `SetSetting` and `ResetSetting`. A value that is not stored is that of the
  /// process that served the request.
  public record Change(
      String name, String oldValue, String oldSource, String newValue, String newSource) {}
}
