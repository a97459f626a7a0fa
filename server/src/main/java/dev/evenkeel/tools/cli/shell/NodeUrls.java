package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/// The option that tells a command how to reach the storage nodes of a multi-node cluster.
public final class NodeUrls {
  @Option(
      names = "--node-url",
      paramLabel = "NODE=URL",
      split = ",",
      description = "Client URL of a node, if the one that it announces cannot be used.")
  private Map<Integer, String> urls = new TreeMap<>();

  public boolean isEmpty() {
    return urls.isEmpty();
  }

  /// Returns the validated URLs by node number.
  public Map<Integer, String> given() throws CommandException {
    Map<Integer, String> given = new TreeMap<>();
    for (Map.Entry<Integer, String> each : urls.entrySet()) {
      given.put(
          each.getKey(), new SettingValue("--node-url", each.getValue()).endpoint().toString());
    }
    return given;
  }

  /// Returns the storage nodes, of which there is at least one.
  public List<Member> nodes(ClusterClient cluster)
      throws ClientException, CommandException, InterruptedException {
    Map<Integer, String> given = given();
    List<Member> nodes = cluster.nodes(given);
    if (nodes.isEmpty()) {
      throw CommandException.failure(
          "the server runs in single-process mode, but this command needs a multi-node cluster");
    }
    nodes.forEach(node -> given.remove(node.node()));
    if (!given.isEmpty()) {
      throw CommandException.usage(
          "--node-url: the cluster has no storage node " + given.keySet().iterator().next());
    }
    return nodes;
  }
}
