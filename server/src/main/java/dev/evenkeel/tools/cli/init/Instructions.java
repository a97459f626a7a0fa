package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.SettingKeys;
import dev.evenkeel.tools.cli.init.Machine.Role;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/// Prints what was written and the commands to run next. Never prints a secret.
record Instructions(ClusterDirectory directory, CommandContext context) {
  private static final int ZONES_MIN = 3;

  void created() {
    Inventory inventory = directory.inventory();
    written(inventory.all());
    print("Then connect:");
    print("  . " + path(ClusterDirectory.CLIENT));
    print("  evenkeel status --wait");
    print("  aws dynamodb list-tables");
    print("");
    print("The first access key is in " + path(ClusterDirectory.CLIENT) + ".");
    print("Keep " + path(ClusterDirectory.CA_KEY) + " secret, and do not copy it to the machines.");
    print("The certificates expire on " + expiry() + ". Run 'evenkeel init renew' before then.");
    if (inventory.zones().size() < ZONES_MIN) {
      warn(
          "the cluster needs nodes in three zones to survive the loss of a zone, but has only "
              + String.join(" and ", inventory.zones()));
    }
    if (!isLocal()) {
      String archive = inventory.settings().getOrDefault(SettingKeys.ARCHIVE.name(), "");
      if (archive.isEmpty()) {
        warn("backups are disabled, because you did not pass --archive");
      } else if (archive.startsWith("file:")) {
        print("Mount the archive on every machine, and add it to the service's ReadWritePaths.");
      } else {
        print("Put the archive's credentials in /etc/default/evenkeel on every machine.");
      }
    }
  }

  void added(List<Machine> machines, boolean changedBalancer) {
    written(machines);
    if (changedBalancer) {
      Machine balancer = directory.inventory().all(Role.LOAD_BALANCER).getFirst();
      print(isLocal() ? "Then restart the load balancer:" : "Then update the load balancer:");
      print("  " + command(balancer));
    } else if (machines.getLast().role() == Role.LOAD_BALANCER) {
      String url = directory.inventory().endpoint();
      print("Then point your clients at " + url + ".");
      print(
          "For the canaries, add load-balancer=" + url + " to the existing nodes' configuration.");
    }
  }

  void renewed(List<Machine> machines) {
    print("Renewed the certificates in " + directory.root() + " until " + expiry() + ".");
    if (isLocal()) {
      print("Running nodes and routers load them within ten seconds. HAProxy needs a restart.");
    } else {
      print("");
      print("Install them, which does not restart the nodes:");
      machines.forEach(machine -> print("  " + command(machine)));
    }
    for (Machine machine : directory.inventory().all()) {
      if (!machines.contains(machine)) {
        warn("skipped " + machine.name() + ", because " + directory.of(machine) + " is missing");
      }
    }
  }

  private void written(List<Machine> machines) {
    print("Wrote these directories to " + directory.root() + ":");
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
        directory.inventory().all().stream()
            .filter(each -> each.role() != Role.LOAD_BALANCER)
            .toList();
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
    return directory.inventory().all().getFirst().host().isLoopback();
  }

  private String path(String name) {
    Path file = directory.root().resolve(name);
    return ConfigurationFiles.shellWord(file.toString());
  }

  private LocalDate expiry() {
    return LocalDate.ofInstant(directory.expiry(), ZoneOffset.UTC);
  }

  private void print(String line) {
    context.out().println(line);
  }

  private void warn(String line) {
    context.err().println("evenkeel: warning: " + line);
  }
}
