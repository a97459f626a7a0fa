package dev.evenkeel.tools.cli;

import java.util.List;
import java.util.stream.Stream;

/// The commands of one task, in the order of the help text.
///
/// @param everyday the names that `--help` lists, separated by spaces
/// @param others the names that only `evenkeel help all` adds, separated by spaces
record HelpGroup(String heading, String everyday, String others) {
  static final List<HelpGroup> COMMANDS =
      List.of(
          new HelpGroup("Run a server", "start init", ""),
          new HelpGroup(
              "Work with tables and items",
              "tables create truncate drop put get update delete query scan sql",
              "stream ttl search trigger"),
          new HelpGroup("Move data", "import export migrate", "import-errors"),
          new HelpGroup(
              "Monitor a cluster",
              "status nodes jobs alarms",
              "health slow hot availability log-level canary csm-agent"),
          new HelpGroup(
              "Maintain a cluster",
              "config safe-to-stop drain decommission rollout upgrade",
              "clock"),
          new HelpGroup("Protect data", "backup restore keys", "archive policy encryption"),
          new HelpGroup("Replicate tables between regions", "", "peers replicas"),
          new HelpGroup("Place partitions manually", "", "partitions split move transfer"),
          new HelpGroup(
              "Diagnose and repair", "", "support-bundle scrub recover fork unblock dump"),
          new HelpGroup(
              "Test an application",
              "",
              "requests fault sweep advice save reset close-shards link isolate"),
          new HelpGroup("Test a cluster", "", "bench gameday forget-routes"),
          new HelpGroup("Use the command line", "", "completion help"));

  /// Returns the everyday names, followed by the others if `isComplete`.
  List<String> names(boolean isComplete) {
    return Stream.of((isComplete ? everyday + " " + others : everyday).split(" ", -1))
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
