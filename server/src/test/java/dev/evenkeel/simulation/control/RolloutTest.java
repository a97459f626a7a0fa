package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.SimulatedRollout.NEW;
import static dev.evenkeel.simulation.control.SimulatedRollout.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.simulation.Canaries;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.Progress.Phase;
import dev.evenkeel.tools.rollout.RolloutException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs rollouts of good and bad versions in the simulator.
@Tag("extended")
class RolloutTest {
  private static final Duration BAKE = Duration.ofSeconds(2);

  private final ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
  private final Calls calls = new Calls(region);
  private ZonedNode router;

  @BeforeEach
  void start() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.start();
    router = region.join("");
    awaitHealthy();
  }

  private void awaitHealthy() {
    calls.await("all processes serve", region::serves);

    calls.until(
        () -> router, "DescribeHealth", "{}", response -> response.body().contains("\"sound\""));
  }

  private ZonedNode node(int number) {
    return region.nodes().stream()
        .filter(node -> node.number() == number)
        .findFirst()
        .orElseThrow();
  }

  private Progress run(SimulatedRollout rollout, Duration bake) throws RolloutException {
    assertThat(rollout.plan(router, bake)).isEmpty();
    return rollout.run();
  }

  private void assertRolledBack(
      SimulatedRollout rollout, Duration bake, String reason, String... restarts)
      throws RolloutException {
    Progress end = run(rollout, bake);
    assertThat(end.phase()).as("%s", rollout.log).isEqualTo(Phase.ROLLED_BACK);
    assertThat(end.reason()).contains(reason);
    assertThat(rollout.restarts).containsExactly(restarts);
    assertThat(calls.ok("ListTables", "{}").body()).doesNotContain("rollout");
  }

  @Test
  void aVersionThatWouldNotStartOnOneNodeIsAnObstacle() {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          void check(Member member, String version) throws IOException {
            if (member.node() == 3 && version.equals(NEW)) {
              throw new IOException("exited with status 1");
            }
          }
        };

    assertThat(rollout.plan(router, BAKE))
        .singleElement()
        .asString()
        .matches("the check command for node 3.* exited with status 1");
  }

  @Test
  void upgradesOneNodeThenItsZoneThenTheOtherZones() throws Exception {
    int added = region.join("a").number();
    awaitHealthy();
    SimulatedRollout rollout = new SimulatedRollout(calls);

    assertThat(run(rollout, BAKE).phase()).as("%s", rollout.log).isEqualTo(Phase.COMPLETE);

    assertThat(rollout.restarts).containsExactly("1 new", added + " new", "2 new", "3 new");
    assertThat(rollout.log)
        .filteredOn(line -> line.contains("passed"))
        .hasSize(4)
        .allMatch(line -> line.contains("direct PutItem probes") && !line.contains("against 0.0"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void survivesACrashBeforeAndAfterEverySave(boolean isAborted) throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          private final Set<String> crashes = new HashSet<>();

          @Override
          public void save(Progress progress) {
            String step =
                progress.phase()
                    + " "
                    + progress.baked()
                    + progress.changed()
                    + (progress.restart() == null);
            if (crashes.add("before " + step)) {
              throw new Crash();
            }
            super.save(progress);
            if (crashes.add("after " + step)) {
              throw new Crash();
            }
          }

          @Override
          public void checkRequests() throws RolloutException {
            if (isAborted && restarts.contains("2 new")) {
              throw RolloutException.rollBack("aborted");
            }
          }
        };

    assertThat(run(rollout, BAKE).phase())
        .as("%s", rollout.log)
        .isEqualTo(isAborted ? Phase.ROLLED_BACK : Phase.COMPLETE);

    assertThat(rollout.log).filteredOn("crashed"::equals).hasSizeGreaterThan(15);
    assertThat(List.of(node(1), node(2), node(3)))
        .allMatch(node -> rollout.version(node).equals(isAborted ? OLD : NEW));
    assertThat(calls.ok("ListTables", "{}").body()).doesNotContain("rollout");
  }

  /// A version with a bug that changes the responses of its endpoint.
  private abstract class Faulty extends SimulatedRollout {
    Faulty() {
      super(RolloutTest.this.calls);
    }

    abstract Map<String, AttributeValue> change(
        String operation, Map<String, AttributeValue> response) throws ClientException;

    @Override
    public Map<String, AttributeValue> call(
        Endpoint endpoint, String operation, AttributeValue.M request) throws ClientException {
      Map<String, AttributeValue> response = super.call(endpoint, operation, request);
      return version(node(endpoint.url())).equals(NEW) ? change(operation, response) : response;
    }
  }

  @Test
  void rollsBackAVersionThatFailsSomeWrites() throws Exception {
    SimulatedRollout rollout =
        new Faulty() {
          private int writes;

          @Override
          Map<String, AttributeValue> change(String operation, Map<String, AttributeValue> response)
              throws ClientException {
            if (operation.equals("PutItem") && ++writes % 20 == 0) {
              throw new ClientException("InternalServerError", "", 500, false);
            }
            return response;
          }
        };
    assertRolledBack(rollout, Duration.ofMinutes(1), "PutItem probes failed", "1 new", "1 old");
  }

  @Test
  void rollsBackAVersionThatIsSlowOnlyOnTheLastNode() throws Exception {
    SimulatedRollout rollout =
        new Faulty() {
          @Override
          Map<String, AttributeValue> change(
              String operation, Map<String, AttributeValue> response) {
            if (restarts.contains("3 new") && operation.equals("GetItem")) {
              calls.sleep(30 * Calls.MILLI);
            }
            return response;
          }
        };
    assertRolledBack(
        rollout,
        Duration.ofSeconds(8),
        "median latency",
        "1 new",
        "2 new",
        "3 new",
        "3 old",
        "2 old",
        "1 old");
  }

  @Test
  void rollsBackAVersionThatReturnsAWrongValue() throws Exception {
    SimulatedRollout rollout =
        new Faulty() {
          @Override
          Map<String, AttributeValue> change(
              String operation, Map<String, AttributeValue> response) {
            return operation.equals("GetItem") ? Map.of() : response;
          }
        };
    assertRolledBack(
        rollout, BAKE, "did not return the value that was just written", "1 new", "1 old");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void rollsBackAVersionThatApplicationsCannotReach() throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          private long served;

          @Override
          public String metrics(Member member) throws IOException {
            served += restarts.isEmpty() ? 1_000 : 0;
            return super.metrics(member)
                + "evenkeel_request_duration_seconds_bucket{operation=\"Query\",le=\"+Inf\"} "
                + served;
          }
        };

    assertRolledBack(
        rollout, Duration.ofSeconds(30), "only 0 reads and writes per second", "1 new", "1 old");
    assertThat(rollout.state().progress().toString()).contains("Query={success=");
  }

  @Test
  void rollsBackAVersionThatRejectsTheRolloutsOwnKey() throws Exception {
    SimulatedRollout rollout =
        new Faulty() {
          @Override
          Map<String, AttributeValue> change(String operation, Map<String, AttributeValue> response)
              throws ClientException {
            throw new ClientException("UnrecognizedClientException", "", 400, false);
          }
        };

    assertThat(rollout.plan(node(1), BAKE)).isEmpty();
    assertThat(rollout.run().phase()).isEqualTo(Phase.ROLLED_BACK);
    assertThat(rollout.restarts).containsExactly("1 new", "1 old");
  }

  /// A version after whose deployment every process adds something to one admin response.
  private SimulatedRollout reporting(String admin, AttributeValue.M body) {
    return new SimulatedRollout(calls) {
      @Override
      public Map<String, AttributeValue> call(
          Endpoint endpoint, String operation, AttributeValue.M request) throws ClientException {
        return operation.endsWith(admin) && !restarts.isEmpty()
            ? body.values()
            : super.call(endpoint, operation, request);
      }
    };
  }

  private SimulatedRollout alarming(String severity, boolean isSilenced) {
    AttributeValue alarm =
        JsonText.object(
            "id",
            "DiskFull/node/1",
            "state",
            "firing",
            "severity",
            severity,
            "silenced",
            isSilenced);
    return reporting("ListAlarms", JsonText.object("evaluated", true, "alarms", List.of(alarm)));
  }

  @Test
  void rollsBackForAPageButNotForATicketOrASilencedAlarm() throws Exception {
    assertRolledBack(
        alarming("page", false), BAKE, "the alarm DiskFull/node/1 is firing", "1 new", "1 old");
    assertThat(run(alarming("page", true), BAKE).phase()).isEqualTo(Phase.COMPLETE);
    assertThat(run(alarming("ticket", false), BAKE).phase()).isEqualTo(Phase.COMPLETE);
  }

  @Test
  void rollsBackIfOnlyCanariesSeeFailures() throws Exception {
    AttributeValue path =
        JsonText.object("endpoint", Canaries.url(1), "requests", 100, "failures", 6);
    assertRolledBack(
        reporting("DescribeCanaries", JsonText.object("paths", List.of(path))),
        Duration.ofMinutes(1),
        "canaries",
        "1 new",
        "1 old");
  }

  @Test
  void rollsBackAVersionThatDoesNotStart() throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          void replace(ZonedNode node, String version) throws IOException {
            if (version.equals(NEW)) {
              node.stop();
            } else {
              super.replace(node, version);
            }
          }
        };
    assertRolledBack(rollout, BAKE, "node 1 does not respond", "1 new", "1 old");
  }

  @Test
  void rollsBackAVersionThatCrashesAndRestarts() throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          public void checkRequests() {
            if (log.getLast().startsWith("watching")) {
              log("the node crashes");
              RolloutTest.this.node(1).restartGracefully();
            }
          }
        };
    rollout.log("");
    assertRolledBack(
        rollout, Duration.ofSeconds(20), "node 1 restarted unexpectedly", "1 new", "1 old");
  }

  @Test
  void rollsBackAVersionThatTakesDownTheQuorum() throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          public void checkRequests() {
            if (restarts.contains("3 new")) {
              RolloutTest.this.node(1).stop();
              RolloutTest.this.node(2).stop();
            }
          }
        };
    assertRolledBack(rollout, BAKE, "", "1 new", "2 new", "3 new", "2 old", "1 old", "3 old");
  }

  /// Aborts the rollout after the given restart, from when every request fails in the given way.
  private final class CutOff extends SimulatedRollout {
    private final String after;
    private final ClientException failure;
    private boolean isReconnected;

    CutOff(String after, ClientException failure) {
      super(RolloutTest.this.calls);
      this.after = after;
      this.failure = failure;
    }

    private boolean isCutOff() {
      return !isReconnected && log.contains("aborted");
    }

    @Override
    public void checkRequests() throws RolloutException {
      if (restarts.contains(after)) {
        log("aborted");
        throw RolloutException.rollBack("aborted");
      }
    }

    @Override
    public Map<String, AttributeValue> call(
        Endpoint endpoint, String operation, AttributeValue.M request) throws ClientException {
      if (isCutOff()) {
        throw failure;
      }
      return super.call(endpoint, operation, request);
    }

    @Override
    public String metrics(Member member) throws IOException {
      if (isCutOff() && failure.isServerFailure()) {
        throw new IOException("no route to host");
      }
      return super.metrics(member);
    }
  }

  @Test
  void doesNotTakeItsOwnFailuresForProcessesThatAreDown() throws Exception {
    for (ClientException failure :
        List.of(
            ClientException.notSent("no route to host"),
            new ClientException("AccessDeniedException", "", 400, false))) {
      CutOff rollout = new CutOff("2 new", failure);
      assertThatThrownBy(() -> run(rollout, BAKE)).hasMessageContaining("cannot check whether");
      assertThat(rollout.restarts).containsExactly("1 new", "2 new");

      rollout.isReconnected = true;
      assertThat(rollout.run().phase()).isEqualTo(Phase.ROLLED_BACK);
    }
  }

  @Test
  void restartsOnlyOneProcessWhileNoneResponds() {
    CutOff rollout = new CutOff("3 new", ClientException.notSent("no route to host"));
    assertThatThrownBy(() -> run(rollout, BAKE)).hasMessageContaining("node 3 does not respond");
    assertThat(rollout.restarts).containsExactly("1 new", "2 new", "3 new", "3 old");
  }

  @Test
  void noticesACommandThatDoesNothing() throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          void replace(ZonedNode node, String version) {}
        };
    assertRolledBack(rollout, BAKE, "the restart command did not restart node 1", "1 new", "1 old");
  }

  @Test
  void resumesARollbackWhoseCommandFailed() throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          void replace(ZonedNode node, String version) throws IOException {
            if (restarts.size() <= 2) {
              throw new IOException("exited with status 255");
            }
          }
        };
    assertThatThrownBy(() -> run(rollout, BAKE))
        .hasMessage("the restart command for node 1 exited with status 255");
    assertThat(rollout.state().progress().phase()).isEqualTo(Phase.ROLLING_BACK);

    assertThat(rollout.run().phase()).isEqualTo(Phase.ROLLED_BACK);
    assertThat(rollout.restarts).containsExactly("1 new", "1 old", "1 old");
  }

  @Test
  void pausesWhileAnotherNodeIsDownAndBlocksOtherRollouts() throws Exception {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          public void save(Progress progress) {
            if (progress.baked() == 1 && state().progress().baked() == 0) {
              RolloutTest.this.node(3).stop();
            }
            super.save(progress);
          }
        };
    Progress paused = run(rollout, BAKE);
    assertThat(paused.phase()).isEqualTo(Phase.PAUSED);
    assertThat(paused.reason()).contains("node 2 is not safe to stop");
    assertThat(rollout.restarts).containsExactly("1 new");
    assertThat(new SimulatedRollout(calls).plan(router, BAKE))
        .anyMatch(obstacle -> obstacle.startsWith("the cluster is at risk"))
        .anyMatch(obstacle -> obstacle.startsWith("cannot read the metrics of node 3"))
        .anyMatch(obstacle -> obstacle.startsWith("another rollout is in progress"));

    node(3).resume(false);
    assertThat(rollout.run().phase()).as("%s", rollout.log).isEqualTo(Phase.COMPLETE);
  }

  @Test
  void reportsANodeThatJoinedAfterThePlanWasMade() throws Exception {
    SimulatedRollout rollout = new SimulatedRollout(calls);
    assertThat(rollout.plan(router, BAKE)).isEmpty();
    int added = region.join("b").number();

    assertThat(rollout.run().reason())
        .as("%s", rollout.log)
        .startsWith("node " + added + " joined after");
  }

  @Test
  void doesNotRollBackAfterFinalization() {
    SimulatedRollout rollout =
        new SimulatedRollout(calls) {
          @Override
          public Map<String, AttributeValue> call(
              Endpoint endpoint, String operation, AttributeValue.M request)
              throws ClientException {
            return operation.endsWith("DescribeUpgrade")
                ? JsonText.object("clusterId", "id", "clusterVersion", restarts.isEmpty() ? 2 : 3)
                    .values()
                : super.call(endpoint, operation, request);
          }

          @Override
          public void checkRequests() throws RolloutException {
            if (!restarts.isEmpty()) {
              throw RolloutException.rollBack("aborted");
            }
          }
        };
    assertThatThrownBy(() -> run(rollout, BAKE)).hasMessageContaining("the upgrade was finalized");
    assertThat(rollout.restarts).containsExactly("1 new");
  }
}
