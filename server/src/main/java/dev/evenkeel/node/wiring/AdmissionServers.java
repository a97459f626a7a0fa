package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.admission.UsageReporter;
import dev.evenkeel.cluster.message.AdmissionMessage;
import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Connects this process to the global admission control servers.
///
/// @param nodes the storage nodes in this process
record AdmissionServers(LocalNodes nodes) implements UsageReporter.Servers {
  /// After this long, the next usage report is already in flight.
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(1);

  @Override
  public List<Long> all() {
    return nodes.peers().admissionServers();
  }

  @Override
  public void report(long server, List<Usage> uses, Consumer<List<Grant>> granted) {
    StorageNode localNode = nodes.first();
    NodeMessage report = new AdmissionMessage.UsageReport(uses);
    Consumer<NodeMessage> onResponse =
        response -> {
          if (response instanceof AdmissionMessage.Grants(var grants)) {
            granted.accept(grants);
          }
        };
    if (server == localNode.self()) {
      localNode.dispatcher().localRequest(server, report, onResponse);
      return;
    }
    localNode
        .messenger()
        .call(
            server,
            report,
            RPC_TIMEOUT,
            outcome -> {
              if (outcome instanceof CallOutcome.Responded<NodeMessage>(var response)) {
                onResponse.accept(response);
              }
            });
  }
}
