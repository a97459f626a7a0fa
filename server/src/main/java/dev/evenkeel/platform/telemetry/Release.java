package dev.evenkeel.platform.telemetry;

import java.util.Objects;

/// Identifies a build of Evenkeel.
///
/// @param number the release number, or `development` when not running from a jar
/// @param commit the abbreviated Git commit, or `unknown`
public record Release(String number, String commit) {
  /// The running build. It comes from the jar's manifest, so a new commit changes no class file.
  public static final Release CURRENT =
      parse(
          Objects.requireNonNullElse(
              Release.class.getPackage().getImplementationVersion(), "development"));

  /// Parses `NUMBER` or `NUMBER+COMMIT`.
  static Release parse(String version) {
    String[] parts = version.split("\\+", 2);
    return new Release(parts[0], parts.length == 2 ? parts[1] : "unknown");
  }
}
