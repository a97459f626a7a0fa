package dev.evenkeel.node;

import dev.evenkeel.cluster.admission.UsageReporter;
import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Connects this process to the global admission control servers.
///
/// @param nodes the storage nodes in this process
record AdmissionServers(List<StorageNode> nodes) implements UsageReporter.Servers {
  /// After this long, the next usage report is already in flight.
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(1);

  @Override
  public List<Long> all() {
    return nodes.getFirst().peers().admissionServers();
  }

  @Override
  public void report(long server, List<Usage> uses, Consumer<List<Grant>> granted) {
    StorageNode localNode = nodes.getFirst();
    if (server == localNode.self()) {
      granted.accept(localNode.admission(localNode.self(), uses));
      return;
    }
    localNode
        .messenger()
        .call(
            server,
            new NodeMessage.UsageReport(uses),
            RPC_TIMEOUT,
            outcome -> {
              if (outcome instanceof CallOutcome.Responded<NodeMessage>(var response)
                  && response instanceof NodeMessage.Grants(var grants)) {
                granted.accept(grants);
              }
            });
  }
}
