package dev.evenkeel.node;

import dev.evenkeel.admission.UseReports;
import dev.evenkeel.message.Grant;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Use;
import dev.evenkeel.rpc.CallOutcome;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Connects this process to the global admission control servers.
///
/// @param nodes the storage nodes in this process
record AdmissionServers(List<StorageNode> nodes) implements UseReports.Servers {
  /// After this long, the next usage report is already in flight.
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  @Override
  public List<Long> all() {
    return nodes.getFirst().peers().admitting();
  }

  @Override
  public void tell(long server, List<Use> uses, Consumer<List<Grant>> granted) {
    StorageNode here = nodes.getFirst();
    if (server == here.self()) {
      granted.accept(here.admission(here.self(), uses));
      return;
    }
    here.messenger()
        .call(
            server,
            new NodeMessage.Uses(uses),
            ANSWER_WITHIN,
            outcome -> {
              if (outcome instanceof CallOutcome.Answered<NodeMessage>(var answer)
                  && answer instanceof NodeMessage.Grants(var grants)) {
                granted.accept(grants);
              }
            });
  }
}
