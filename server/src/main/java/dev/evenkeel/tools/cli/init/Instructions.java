package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.tools.cli.init.Machine.Role;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Prints what was written and the commands to run next. Never prints a secret.
record Instructions(Path root, Inventory inventory, CommandContext context) {
  private static final int ZONES_MIN = 3;

  void created(Instant expiry, @Nullable KeptCa kept) {
    written(inventory.all());
    print("Then connect:");
    print("  . " + path(ClusterDirectory.CLIENT));
    print("  evenkeel status --wait");
    print("  aws dynamodb list-tables");
    print("");
    if (inventory.all(Role.LOAD_BALANCER).isEmpty()) {
      print(
          "The endpoint "
              + inventory.endpoint()
              + " is only "
              + inventory.backends().getFirst().name()
              + ", so its clients fail while that process is down or restarts.");
      print("Before production, run 'evenkeel init add --load-balancer HOST'.");
      print("");
    }
    print("The first access key is in " + path(ClusterDirectory.CLIENT) + ".");
    if (SharedSecrets.hasKeyFile(inventory)) {
      print(
          "All writes are archived. For backups that you keep longer, run 'evenkeel backup schedule'.");
    }
    print("Prometheus can scrape the cluster with " + path(PrometheusFiles.CONFIGURATION) + ".");
    if (SharedSecrets.hasKeyFile(inventory)) {
      print(
          "Save a copy of "
              + path(SharedSecrets.KEY_FILE)
              + " away from the cluster and the archive. Without it, no backup can be restored.");
    }
    if (kept == null) {
      print(
          "Keep " + path(ClusterDirectory.CA_KEY) + " secret, and do not copy it to the machines.");
      print("Save it and " + path(ClusterDirectory.CA_CERTIFICATE) + " for disaster recovery.");
    } else {
      print("Clients that trust the CA in " + kept.certificate() + " need no new CA file.");
      print("The CA's key was not copied. Pass --ca-key to 'init add' and 'init renew'.");
    }
    print(
        "The certificates expire on " + date(expiry) + ". Run 'evenkeel init renew' before then.");
    if (inventory.zones().size() < ZONES_MIN) {
      warn(
          "the cluster needs nodes in three zones to survive the loss of a zone, but has only "
              + String.join(" and ", inventory.zones()));
    }
    if (!isLocal()) {
      String archive = inventory.settings().getOrDefault(BackupSettings.ARCHIVE.name(), "");
      if (archive.startsWith("file:")) {
        print("Mount the archive on every machine, and add it to the service's ReadWritePaths.");
      } else if (!archive.isEmpty()) {
        print("Put the archive's credentials in /etc/default/evenkeel on every machine.");
      }
    }
  }

  void added(List<Machine> machines, boolean changedBalancer) {
    if (!isLocal()) {
      print(
          "Settings that you changed only on the machines are not copied. Add them before you install.");
    }
    written(machines);
    if (machines.getFirst().role() != Role.LOAD_BALANCER
        && Files.exists(root.resolve(PrometheusFiles.TARGETS))) {
      print("Give Prometheus the new " + path(PrometheusFiles.TARGETS) + ".");
    }
    if (changedBalancer) {
      updateBalancer();
    } else if (machines.getLast().role() == Role.LOAD_BALANCER) {
      String url = inventory.endpoint();
      print("Then point your clients at " + url + ".");
      print(
          "For the canaries, add load-balancer=" + url + " to the existing nodes' configuration.");
    }
  }

  void addedProxySecret() {
    print("The nodes and routers need a new secret to accept the addresses of clients.");
    print(
        isLocal()
            ? "Restart them in turn."
            : "On each, run 'install', add this line to /etc/evenkeel/evenkeel.properties, and restart it:\n  "
                + SharedSecrets.PROXY_LINE);
  }

  /// @param previous the copy of the replaced file, or null
  void rewroteHaproxy(@Nullable Path previous) {
    print("Wrote " + path(ClusterDirectory.HAPROXY) + ".");
    if (previous != null) {
      print("If you had edited the file, copy your changes from " + previous + ".");
    }
    for (Machine machine : inventory.backends()) {
      Path home = root.resolve(machine.name());
      if (!Files.exists(home)) {
        print(machine.name() + " counts as removed, because " + home + " is missing.");
      }
    }
    updateBalancer();
  }

  private void updateBalancer() {
    print(isLocal() ? "Then restart the load balancer:" : "Then update the load balancer:");
    print("  " + command(inventory.all(Role.LOAD_BALANCER).getFirst()));
  }

  void customized(Role role, CustomSettings custom) {
    if (!custom.copied().isEmpty()) {
      print(
          "Copied these settings to each new "
              + role.label
              + ": "
              + String.join(", ", custom.copied().keySet())
              + ".");
    }
    custom
        .copied()
        .forEach((name, value) -> {
          if (value.contains(CustomSettings.DIRECTORY)) {
            warn(name + " refers to " + value + "; no such file was copied");
          }
        });
    if (!custom.skipped().isEmpty()) {
      warn(
          "these settings vary by machine, so set them for each new "
              + role.label
              + " yourself: "
              + String.join(", ", custom.skipped()));
    }
  }

  void renewed(Instant expiry, List<Path> foreign) {
    print(
        "Renewed "
            + (foreign.isEmpty() ? "" : "some of ")
            + "the certificates in "
            + root
            + " until "
            + date(expiry)
            + ".");
    install(foreign);
  }

  void trustedNewCa() {
    print("Added a new CA to the CA files in " + root + ".");
    install(List.of());
    updateClients();
    print("Only then run 'evenkeel init replace-ca issue'.");
  }

  void issuedByNewCa(List<Path> foreign) {
    print(
        "Replaced the old CA's certificates and their keys. The new CA's key is "
            + path(ClusterDirectory.CA_KEY)
            + ".");
    install(foreign);
    print("Only then run 'evenkeel init replace-ca finish'.");
  }

  void removedOldCa() {
    print("Removed the old CA from the CA files in " + root + ".");
    install(List.of());
    updateClients();
  }

  private void updateClients() {
    print(
        "Restart all clients and Prometheus with "
            + path(ClusterDirectory.CLIENT_BUNDLE)
            + ", and pair any other regions again.");
  }

  private void install(List<Path> foreign) {
    print(
        isLocal()
            ? "Running nodes and routers load them within ten seconds. HAProxy needs a restart."
            : "\nInstall them, which does not restart the nodes:");
    for (Machine machine : inventory.all()) {
      Path home = root.resolve(machine.name());
      if (!Files.exists(home)) {
        // The manual has operators delete the directory of a decommissioned node.
        print(
            "  # "
                + machine.name()
                + " counts as removed and gets no new files, because "
                + home
                + " is missing");
      } else if (!isLocal()) {
        print("  " + command(machine));
      }
    }
    foreign.forEach(file -> warn("skipped " + file + ", because another CA issued it"));
  }

  private void written(List<Machine> machines) {
    print("Wrote these directories to " + root + ":");
    print("");
    TextTable table = new TextTable(Integer.MAX_VALUE);
    table.add(List.of("DIRECTORY", "ZONE", "CLIENT URL", "NODE ADDRESS"));
    for (Machine each : machines) {
      table.add(
          List.of(
              each.name(),
              each.zone(),
              each.url(),
              each.role() == Role.NODE ? each.nodeAddress() : ""));
    }
    table.lines().forEach(line -> print("  " + line));
    print("");
    print(
        isLocal()
            ? "Start each process in its own terminal:"
            : "Install the Debian package on each machine. Then copy and start each directory over SSH:");
    machines.forEach(machine -> print("  " + command(machine)));
    print("");
    if (!isLocal() && sharesHost(machines)) {
      warn(
          "a machine has only one evenkeel service; start further processes on it with 'evenkeel start --config'");
    }
  }

  private boolean sharesHost(List<Machine> machines) {
    List<Machine> servers =
        inventory.all().stream().filter(each -> each.role() != Role.LOAD_BALANCER).toList();
    return machines.stream()
        .filter(servers::contains)
        .anyMatch(
            one -> servers.stream().filter(other -> other.host().isSame(one.host())).count() > 1);
  }

  private String command(Machine machine) {
    if (!isLocal()) {
      return path(machine.name() + "/" + ClusterDirectory.INSTALL) + " " + machine.host().name();
    }
    return machine.role() == Role.LOAD_BALANCER
        ? "haproxy -f " + path(ClusterDirectory.HAPROXY)
        : "evenkeel start --config " + path(machine.name() + "/" + ClusterDirectory.SETTINGS);
  }

  private boolean isLocal() {
    return inventory.all().getFirst().host().isLoopback();
  }

  private String path(String name) {
    Path file = root.resolve(name);
    return ConfigurationFiles.shellWord(file.toString());
  }

  private static LocalDate date(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }

  private void print(String line) {
    context.out().println(line);
  }

  private void warn(String line) {
    context.err().println("evenkeel: warning: " + line);
  }
}
