package dev.evenkeel.tools.cli;

import java.util.List;
import java.util.stream.Stream;

/// The commands of one task, or the settings of one topic, in the order of the help text.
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
          new HelpGroup("Diagnose and repair", "", "support-bundle scrub recover unblock dump"),
          new HelpGroup(
              "Test an application",
              "",
              "requests fault sweep save reset close-shards link isolate"),
          new HelpGroup("Test a cluster", "", "bench gameday forget-routes"),
          new HelpGroup("Use the command line", "", "completion help"));

  static final List<HelpGroup> SETTINGS =
      List.of(
          new HelpGroup(
              "Server",
              "port bind data-dir in-memory memory region config",
              "keep-version stop-wait ready-file exit-with-parent"),
          new HelpGroup(
              "Cluster",
              "node nodes join zone listen",
              "advertise bootstrap roles zones zone-round-trip leader-zones"),
          new HelpGroup(
              "Security",
              "cert key",
              "node-cert node-key node-ca initial-key-id initial-key-secret-file"
                  + " private-monitoring monitoring-key-id monitoring-key-secret-file audit-log"
                  + " cors-origin allow-plaintext proxy-secret-file"),
          new HelpGroup(
              "Backups",
              "archive",
              "archive-endpoint previous-archive archive-interval archive-max archive-backlog-max archive-full"
                  + " archive-compared backup-max restore-sources restore-sources-endpoint restore-sources-keys"),
          new HelpGroup(
              "Monitoring",
              "alarm-webhook log-level",
              "alertmanager availability-target availability-days latency-target slow-request"
                  + " metrics-tables-max otlp-endpoint otlp-traces load-balancer client-url no-canary no-mitigation"),
          new HelpGroup(
              "Encryption", "", "encryption-keys encryption-keys-command encrypted-volumes"),
          new HelpGroup(
              "Tables and capacity",
              "",
              "capacity partitions partition-max tables-max index-wait shard-lifetime ttl-delay"),
          new HelpGroup("Repair and scrub", "", "rebuild-after copy-max scrub-interval scrub-max"),
          new HelpGroup(
              "Exports, imports and triggers",
              "",
              "buckets buckets-endpoint functions function-timeout function-concurrency kinesis-streams kinesis-endpoint kinesis-profile sqs-queues sqs-endpoint sqs-profile"),
          new HelpGroup(
              "Tests",
              "",
              "init init-values test-controls like-aws isolated-databases regions allow-anonymous root-status short-retention"));

  /// Returns the everyday names, followed by the others if `isComplete`.
  List<String> names(boolean isComplete) {
    return Stream.of((isComplete ? everyday + " " + others : everyday).split(" ", -1))
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
