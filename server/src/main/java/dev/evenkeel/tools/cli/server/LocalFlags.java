package dev.evenkeel.tools.cli.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Translates the flags of DynamoDB Local, so that existing scripts can run `evenkeel start`.
public final class LocalFlags {
  private static final Map<String, String> RENAMED =
      Map.of(
          "-inMemory", "--in-memory",
          "-port", "--port",
          "-dbPath", "--data-dir",
          "-cors", "--cors-origin",
          "-help", "--help");

  /// All clients always share one database, and nothing is reported to anyone.
  private static final Set<String> IGNORED =
      Set.of(
          "-sharedDb", "-delayTransientStatuses", "-optimizeDbBeforeStartup", "-disableTelemetry");

  /// The subdirectory of `-dbPath` for the data. That path often has other files, or is `.`.
  private static final String DATA = "/evenkeel-data";

  private LocalFlags() {}

  public static String[] translate(String[] arguments) {
    List<String> translated = new ArrayList<>();
    String previous = "";
    for (String argument : arguments) {
      String flag = argument.startsWith("--") ? argument.substring(1) : argument;
      if (previous.equals("-dbPath") && !argument.isEmpty() && !argument.startsWith("-")) {
        translated.add(argument + DATA);
      } else if (!IGNORED.contains(flag)) {
        translated.add(RENAMED.getOrDefault(flag, argument));
      }
      previous = flag;
    }
    return translated.toArray(String[]::new);
  }
}
