/// Server settings: their sources, parsing and validation.
///
/// **Settings** come from four sources, in order of precedence: a flag, an `EVENKEEL_…` environment
/// variable, a configuration file (`--config`, `EVENKEEL_CONFIG`, or `./evenkeel.properties` if it
/// exists), and the default. A setting has the same name in all of them: `--data-dir`,
/// `EVENKEEL_DATA_DIR`, `data-dir`. Errors name the source of the invalid value, including the line
/// number for a file. `SettingsFile` rejects syntax that would silently mean something unintended.
///
/// **Topics.** Each heading of the help text has a class, such as `BackupSettings`, and
/// `SettingTopic` lists them. The class declares each of its settings once: the name, default,
/// parser, help text and `SettingKey.Scope`. Its `resolve` method has the rules and the defaults
/// that involve several settings. A declaration must not refer to another topic's declarations,
/// because either class may be initialized first.
///
/// **Consumers** call `Settings.get` with the declaration, or `LiveSettings.follow` for a cluster
/// setting.
@NullMarked
package dev.evenkeel.config;

import org.jspecify.annotations.NullMarked;
