/// Server settings: their sources, parsing and validation.
///
/// **Settings** come from four sources, in order of precedence: a flag, an `EVENKEEL_…` environment
/// variable, a configuration file (`--config`, `EVENKEEL_CONFIG`, or `./evenkeel.properties` if it
/// exists), and the default. A setting has the same name in all of them: `--data-dir`,
/// `EVENKEEL_DATA_DIR`, `data-dir`. Errors name the source of the invalid value, including the line
/// number for a file. `SettingsFile` tolerates common variations in spelling and encoding, and
/// rejects syntax that would silently mean something unintended.
///
/// `SettingKeys` defines each setting once: its name, parser, default and help text.
/// `SettingsReader` applies the rules that involve several settings.
@NullMarked
package dev.evenkeel.config;

import org.jspecify.annotations.NullMarked;
