package dev.evenkeel.control.settings;

import dev.evenkeel.cluster.message.SettingsMessage.Value;
import dev.evenkeel.data.model.ApiException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The settings of this process that must be equal in the whole cluster. Methods do not block.
public interface ProcessSettings {
  /// The source of a stored value.
  String CLUSTER = "cluster";

  /// Returns the values in force.
  ///
  /// @param node the number of this process
  List<Value> values(int node);

  /// Returns the stored values that this process has last read, by name and without secrets.
  Map<String, String> stored();

  /// Returns the value that applies while none is stored, or null if this is not a cluster setting.
  @Nullable Own own(String name);

  /// @param zones the zones that have storage nodes
  /// @throws ApiException a ValidationException if the cluster cannot store this value
  void validate(String name, String value, Collection<String> zones);

  /// Returns the error for a name that is not that of a cluster setting.
  static ApiException notStorable(String name) {
    return ApiException.validation(
        "'"
            + name
            + "' is not a cluster setting; 'evenkeel config list' shows those that are."
            + " To change another setting, restart each process with the new value");
  }

  /// @param source `flag`, `variable`, `file` or `default`
  record Own(String text, String source) {}
}
