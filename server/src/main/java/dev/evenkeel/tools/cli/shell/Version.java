package dev.evenkeel.tools.cli.shell;

import picocli.CommandLine.IVersionProvider;

/// The release version from the jar's manifest.
public final class Version implements IVersionProvider {
  /// Returns the version number, or `development` when not running from a jar.
  public static String number() {
    String version = Version.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  @Override
  public String[] getVersion() {
    return new String[] {"evenkeel " + number() + " (Java " + Runtime.version() + ")"};
  }
}
