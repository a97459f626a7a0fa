package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.cli.init.Machine.Role;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The arguments that name nodes, routers and the load balancer.
final class MachineOptions {
  @Parameters(
      paramLabel = "NODE",
      split = ",",
      hideParamSyntax = true,
      description =
          "Storage nodes, each as [ZONE@]HOST[:PORT[:NODE_PORT]]. The default ports are the host's first unassigned ones from 8000 and 9000.")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--router",
      paramLabel = "ROUTER",
      split = ",",
      hideParamSyntax = true,
      description = "Dedicated routers (comma-separated), each as [ZONE@]HOST[:PORT].")
  private List<String> routers = new ArrayList<>();

  @Option(
      names = "--load-balancer",
      paramLabel = "HOST[:PORT]",
      description =
          "Write an HAProxy configuration for the name that clients connect to (default port: 443, or 8443 on loopback).")
  private @Nullable String loadBalancer;

  /// Adds the named processes to an inventory, and returns them.
  List<Machine> addTo(Inventory inventory) throws CommandException {
    int before = inventory.all().size();
    boolean isNew = before == 0;
    if (isNew && nodes.isEmpty()) {
      throw CommandException.usage(
          "name the nodes, as in 'evenkeel init 10.0.0.1 10.0.0.2 10.0.0.3'");
    }
    if (nodes.isEmpty() && routers.isEmpty() && loadBalancer == null) {
      throw CommandException.usage(
          "name a node, --router or --load-balancer, as in 'evenkeel init add a@10.0.0.4'");
    }
    // A node cannot change zones, so the zone of a later node is never guessed.
    inventory.addAll(Role.NODE, nodes, isNew);
    inventory.addAll(Role.ROUTER, routers, isNew);
    if (loadBalancer != null) {
      inventory.addAll(
          Role.LOAD_BALANCER,
          List.of(loadBalancer.replaceFirst("^https://([^/]*)/?$", "$1")),
          false);
    }
    return inventory.all().subList(before, inventory.all().size());
  }
}
