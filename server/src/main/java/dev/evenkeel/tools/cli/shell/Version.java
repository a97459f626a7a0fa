package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.platform.telemetry.Release;
import java.util.Locale;
import picocli.CommandLine.IVersionProvider;

/// The output of `--version`. It is one line, and scripts take its second word as the release
/// number.
public final class Version implements IVersionProvider {
  public static String number() {
    return Release.CURRENT.number();
  }

  @Override
  public String[] getVersion() {
    return new String[] {
      String.format(
          Locale.ROOT,
          "evenkeel %s (Java %s), commit %s, cluster versions %d to %d",
          number(),
          Runtime.version(),
          Release.CURRENT.commit(),
          Feature.OLDEST,
          Feature.NEWEST)
    };
  }
}
