package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.message.About;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.storagenode.Peers;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests which nodes a router reports table usage to, based on the roles and versions that the
/// nodes advertise.
@ExtendWith(Silence.class)
@Tag("extended")
class AdmissionServersTest {
  private final RegionCalls region = RegionCalls.begin(1, 3, 1, ZonedRegion::addRouter);

  /// Returns the router's view of its peers once all of them advertise the given version and only
  /// the given zones have the admission role.
  private Peers peers(int version, String zones) {
    region
        .region()
        .whenReceived(message ->
            message instanceof NodeMessage.Beat(var beat, long time, var disks, var about)
                ? new NodeMessage.Beat(
                    beat,
                    time,
                    disks,
                    new About(
                        about.zone(),
                        about.replicas(),
                        about.bytes(),
                        about.busy(),
                        about.shed(),
                        about.map(),
                        about.admits() && zones.contains(about.zone()),
                        about.archiving(),
                        version))
                : message);
    region.rest(RegionCalls.SECOND);
    return Objects.requireNonNull(List.copyOf(region.region().nodes()).getLast().storage()).peers();
  }

  @Test
  void thoseWithTheRole() {
    assertThat(peers(About.VERSION, "bc").admitting())
        .map(NodeIdentity::node)
        .containsExactlyInAnyOrder(2, 3);
  }

  @Test
  void elseThoseWhoKeepTheMap() {
    assertThat(peers(About.VERSION, "").admitting()).hasSize(3);
  }

  @Test
  void neverThoseWhoWouldNotUnderstandIt() {
    Peers peers = peers(0, "");

    assertThat(peers.admitting()).isEmpty();
    assertThat(peers.allSupport(About::supportsPreloads)).isFalse();
    assertThat(peers.allKnownSupport(About::supportsPreloads)).isFalse();
  }
}
