package dev.evenkeel.control.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.data.monitoring.PathCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlameTest {
  private static final List<ClientEndpoint> NODES =
      IntStream.rangeClosed(1, 3)
          .mapToObj(node -> new ClientEndpoint(node, "http://n" + node + ":8000", true, ""))
          .toList();

  /// Probes every leader through every endpoint.
  private static Optional<Integer> blamed(BiPredicate<Integer, Integer> endpointAndLeaderFail) {
    List<PathCounts> paths = new ArrayList<>();
    for (ClientEndpoint endpoint : NODES) {
      for (int leader = 1; leader <= 3; leader++) {
        int failures = endpointAndLeaderFail.test(endpoint.node(), leader) ? 2 : 0;
        paths.add(
            new PathCounts(
                new PathCounts.Key("zone-a", "a", endpoint.url(), leader),
                2,
                failures,
                "Timeout",
                0));
      }
    }
    return Blame.of(paths, NODES).map(Blame::node);
  }

  @Test
  void findsOneEndpointOrLeader() {
    assertThat(blamed((endpoint, _) -> endpoint == 2)).contains(2);
    assertThat(blamed((_, leader) -> leader == 3)).contains(3);
    assertThat(blamed((endpoint, leader) -> endpoint == 1 || leader == 1)).contains(1);
  }

  @Test
  void blamesNobodyUnlessTheEvidenceIsClear() {
    assertThat(blamed((_, _) -> false)).isEmpty();
    assertThat(blamed((_, _) -> true)).isEmpty();
    assertThat(blamed((endpoint, _) -> endpoint != 2)).isEmpty();
    assertThat(blamed((endpoint, leader) -> endpoint == 1 && leader == 2)).isEmpty();
  }

  @Test
  void usesTheAttemptsOfApplications() {
    List<PathCounts> paths =
        List.of(
            new PathCounts(new PathCounts.Key("", "b", "n1:8000", 0), 50, 40, "Timeout", 0),
            new PathCounts(new PathCounts.Key("", "b", "n2:8000", 0), 50, 1, "Timeout", 0));

    assertThat(Blame.of(paths, NODES).map(Blame::cause))
        .contains("requests fail only through node 1 (http://n1:8000), from clients in zone b");
  }
}
