package dev.evenkeel.tools.cli.init;

import static java.util.stream.Collectors.joining;

import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.tools.cli.init.Machine.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the directory `monitoring`, with which Prometheus scrapes the cluster.
final class PrometheusFiles {
  static final String CONFIGURATION = "monitoring/prometheus.yml";
  static final String BUNDLE = "monitoring/evenkeel/ca.crt";
  static final String TARGETS = "monitoring/evenkeel/targets.yml";
  private static final String SECRET = "monitoring/evenkeel/secret";

  private static final String TEMPLATE =
      """
      # Scrapes an Evenkeel cluster with a key that has the monitoring policy. Paths are relative to this file.
      scrape_configs:
        - job_name: evenkeel
          scrape_interval: 15s
          scheme: https
          tls_config:
            ca_file: evenkeel/ca.crt
          basic_auth:
            username: {id}
            password_file: evenkeel/secret
          file_sd_configs:
            - files: [evenkeel/targets.yml]
      """;

  private PrometheusFiles() {}

  /// @param trusted the certificate of the CA
  static void create(Path root, Inventory inventory, AccessKey key, String trusted)
      throws IOException {
    PrivateFiles.create(root.resolve(CONFIGURATION), TEMPLATE.replace("{id}", key.id()));
    PrivateFiles.create(root.resolve(SECRET), key.secret());
    PrivateFiles.create(root.resolve(BUNDLE), trusted);
    PrivateFiles.create(root.resolve(TARGETS), targets(root, inventory));
  }

  /// Lists the processes again, unless the cluster has no such directory.
  static void update(Path root, Inventory inventory) throws IOException {
    if (Files.exists(root.resolve(TARGETS))) {
      PrivateFiles.replace(root.resolve(TARGETS), targets(root, inventory));
    }
  }

  private static String targets(Path root, Inventory inventory) {
    return inventory.all().stream()
        .filter(each -> each.role() != Role.LOAD_BALANCER)
        .filter(each -> Files.exists(root.resolve(each.name())))
        .map(each -> "    - \"" + each.host().withPort(each.port()) + "\"\n")
        .collect(joining("", "- targets:\n", ""));
  }
}
