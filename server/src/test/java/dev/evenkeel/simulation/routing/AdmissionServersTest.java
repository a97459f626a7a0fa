package dev.evenkeel.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.Peers;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests which nodes a router reports table usage to, based on the roles that the nodes advertise.
@ExtendWith(Silence.class)
@Tag("extended")
class AdmissionServersTest {
  private final Calls region = Calls.start(1, 3, 1, ZonedRegion::addRouter);

  /// Returns the router's view of its peers once only the given zones have the admission role.
  private Peers peers(String zones) {
    region.region.whenReceived(message ->
        message
                instanceof
                LivenessMessage.Heartbeat(var beat, long time, long trusted, var disks, var about)
            ? new LivenessMessage.Heartbeat(
                beat,
                time,
                trusted,
                disks,
                new NodeReport(
                    about.zone(),
                    about.replicas(),
                    about.bytes(),
                    about.busy(),
                    about.shed(),
                    about.map(),
                    about.admits() && zones.contains(about.zone()),
                    about.archiveReport(),
                    about.version(),
                    false,
                    about.spareBytes(),
                    about.delays(),
                    about.leaderRank(),
                    about.heapBytes()))
            : message);
    region.sleep(Calls.SECOND);
    return Objects.requireNonNull(List.copyOf(region.region.nodes()).getLast().storage()).peers();
  }

  @Test
  void usesNodesWithTheAdmissionRole() {
    assertThat(peers("bc").admissionServers())
        .map(NodeIdentity::node)
        .containsExactlyInAnyOrder(2, 3);
  }

  @Test
  void fallsBackToMemDsNodes() {
    assertThat(peers("").admissionServers()).hasSize(3);
  }
}
