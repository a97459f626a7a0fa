package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.rpc.Certificates;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a three-node cluster that uses mutual TLS between nodes.
@Tag("chaos")
class MutualTlsTest {
  /// A node retries a failed connection at least every two seconds.
  private static final Duration SEVERAL_ATTEMPTS = Duration.ofSeconds(6);

  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  private static final int LAST = RegionProcesses.NODES - 1;

  @TempDir private Path directory;

  @Test
  void clusterWorksOverTlsAndRejectsNodeFromAnotherCa() throws Exception {
    RegionSetup setup =
        RegionSetup.plain().with(nodes(Certificates.in(directory.resolve("authority"))));
    List<String> foreign = nodes(Certificates.in(directory.resolve("other-authority"))).get(LAST);
    RegionRun.of(
        MutualTlsTest.class,
        new RegionProcesses(directory, setup),
        CheckedLoad::registers,
        faults -> {
          faults.killLeader();
          faults.awaitFullyReplicated();
          RegionProcesses region = faults.region();
          region.kill(LAST);
          try (ServerProcess untrusted = region.launch(LAST, foreign)) {
            Await.until(
                START_LIMIT,
                "the stranger waits for the region",
                () -> untrusted.errors().contains("waiting for the region"));
            Await.sleep(SEVERAL_ATTEMPTS);
            for (int node = 0; node < LAST; node++) {
              assertThat(region.peers(node)).as("peers of node %s", node + 1).hasSize(LAST - 1);
            }
          }
          faults.awaitWrites();
          region.restart(LAST);
          faults.awaitFullyReplicated();
        });
  }

  @Test
  void routersWithoutNumbersShareOneCertificate() throws Exception {
    Certificates authority = Certificates.in(directory.resolve("authority"));
    RegionSetup setup = RegionSetup.plain().with(nodes(authority));
    List<String> shared = arguments(authority.issue("router"));
    try (RegionProcesses region = new RegionProcesses(directory, setup, 2)) {
      for (int process = 0; process < region.processes(); process++) {
        region.launch(process, region.isRouter(process) ? shared : setup.arguments().get(process));
      }
      for (int process = 0; process < region.processes(); process++) {
        region.node(process).awaitReady();
      }
      Machines.label(region.node(LAST + 1), "secure");
      Machines.assertServes(region.node(LAST + 1), "secure");
      Machines.assertServes(region.node(LAST + 2), "secure");
      assertThat(Machines.nodes(region.node(0))).hasSize(region.processes());

      region.kill(LAST);
      ServerProcess storage = region.launch(LAST, shared);
      assertThat(storage.exitsWithin(START_LIMIT)).as("a storage node cannot use it").isTrue();
      System.out.println("chaos: " + storage.errors().lines().toList().getLast());
      assertThat(storage.errors()).contains("certificate");
    }
  }

  /// Returns each node's TLS arguments, with certificates from one CA.
  private static List<List<String>> nodes(Certificates authority) throws Exception {
    List<List<String>> nodes = new ArrayList<>();
    for (int node = 1; node <= RegionProcesses.NODES; node++) {
      nodes.add(arguments(authority.issue("node-" + node)));
    }
    return nodes;
  }

  private static List<String> arguments(TlsFiles files) {
    return List.of(
        "--node-cert=" + files.certificate(),
        "--node-key=" + files.key(),
        "--node-ca=" + files.authority());
  }
}
