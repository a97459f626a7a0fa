package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.message.SettingsMessage;
import dev.evenkeel.config.SettingKeys;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.settings.SettingOperations;
import dev.evenkeel.control.settings.SettingsSurvey;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;

/// Starts following the stored settings, and responding to the surveys of other processes.
final class SettingsWiring {
  private SettingsWiring() {}

  static SettingOperations start(
      Environment environment,
      RegionView region,
      StartupState state,
      Database.Options options,
      TaskRunner runner) {
    LiveSettings local = options.settings();
    local.compare("capacity", () -> state.enforces() ? "enforce" : "count", SettingKeys.CAPACITY);
    local.compare(
        "active-encryption-key",
        options.encryption()::writingKey,
        SettingKeys.ENCRYPTION_KEYS,
        SettingKeys.ENCRYPTION_KEYS_COMMAND);
    runner.start(state.settings().task());
    SettingsSurvey survey = new SettingsSurvey(region, local, environment);
    region.localNodes().first().dispatcher().register(SettingsMessage.class, survey);
    return new SettingOperations(local, state.settings(), survey, region.zones(), state.version());
  }
}
