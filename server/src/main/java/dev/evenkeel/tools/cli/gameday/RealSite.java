package dev.evenkeel.tools.cli.gameday;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.cli.shell.NodeUrls;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.gameday.FaultCommand;
import dev.evenkeel.tools.gameday.Scenario;
import dev.evenkeel.tools.gameday.Site;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options for a game day on an existing cluster, and the checks before it begins.
final class RealSite {
  private static final int ZONES_MIN = 3;

  @Option(
      names = "--fault-command",
      paramLabel = "COMMAND",
      description = "Shell command that injects and undoes faults in the cluster at --endpoint.")
  private @Nullable String command;

  @Option(
      names = "--confirm",
      paramLabel = "CLUSTER_ID",
      description = "Confirm that faults may be injected into this cluster.")
  private @Nullable String confirmation;

  @Mixin private NodeUrls nodeUrls = new NodeUrls();

  boolean isSelected() {
    return command != null;
  }

  boolean isPartlySelected() {
    return confirmation != null || !nodeUrls.isEmpty();
  }

  Site open(Transport transport, Target target, Scenario scenario)
      throws ClientException, CommandException, InterruptedException {
    ClusterClient cluster = new ClusterClient(transport, List.of(target.endpoint().toString()));
    String id = cluster.identity().id();
    List<Member> nodes = nodeUrls.nodes(cluster);
    String description =
        "cluster "
            + id
            + " ("
            + nodes.size()
            + (nodes.size() == 1 ? " node" : " nodes")
            + ") at "
            + target.endpoint();
    if (!id.equals(confirmation)) {
      throw CommandException.usage(
          "this would inject faults into "
              + description
              + "; pass --confirm "
              + id
              + " to confirm");
    }
    Optional<String> obstacle = obstacle(cluster, nodes);
    if (obstacle.isPresent()) {
      throw CommandException.failure("the game day cannot begin: " + obstacle.get());
    }
    return new FaultCommand(
        description, nodes, Objects.requireNonNull(command), scenario.timeout());
  }

  private static Optional<String> obstacle(ClusterClient cluster, List<Member> nodes)
      throws ClientException, InterruptedException {
    if (nodes.stream().map(Member::zone).distinct().count() < ZONES_MIN) {
      return Optional.of("the cluster has fewer than three zones");
    }
    Optional<String> unhealthy = cluster.reasonNotHealthy();
    if (unhealthy.isPresent()) {
      return unhealthy;
    }
    if (cluster.alarms().isEmpty()) {
      return Optional.of("no node evaluates alarms yet, so the game day could not stop for one");
    }
    if (!new OwnTables(cluster, new Timing(RealEnvironment.CLOCK, Thread::sleep))
        .list(OwnTables.ROLLOUT_PREFIX)
        .isEmpty()) {
      return Optional.of("a rollout is in progress");
    }
    for (Member node : nodes) {
      Optional<String> problem = cluster.reasonNotServing(node);
      if (problem.isPresent()) {
        return Optional.of(
            problem.get() + "; pass its client URL with --node-url " + node.node() + "=URL");
      }
    }
    return cluster.page().map(page -> page + "; resolve or silence it first");
  }
}
