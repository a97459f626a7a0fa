package dev.evenkeel.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Entropy;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.environment.Tasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/// Tests the backoff between attempts to reconnect to a node whose process is dead.
class ReconnectTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long ONE = NodeIdentity.of(1, 1);
  private static final long TWO = NodeIdentity.of(2, 2);

  /// The delay before the second attempt. Each later delay doubles, up to the maximum.
  private static final long FIRST_PAUSE_NANOS = 100 * MILLI;

  private static final long LONGEST_PAUSE_NANOS = 2 * SECOND;

  /// Allowance for the round trip of the refused connection and for late timers.
  private static final long SLACK_NANOS = 50 * MILLI;

  private static final long TIME_NANOS = 60 * SECOND;

  private final SimulatedWorld world = new SimulatedWorld(5);

  /// The times of node 1's connection attempts.
  private final List<Long> attempts = new ArrayList<>();

  /// Wraps node 1's environment to record its connection attempts.
  private record Counted(Environment real, IntConsumer attempt) implements Environment, Network {
    @Override
    public Clock clock() {
      return real.clock();
    }

    @Override
    public Tasks tasks() {
      return real.tasks();
    }

    @Override
    public Disk disk() {
      return real.disk();
    }

    @Override
    public Entropy entropy() {
      return real.entropy();
    }

    @Override
    public Network network() {
      return this;
    }

    @Override
    public Listening listen(Acceptor acceptor) throws IOException {
      return real.network().listen(acceptor);
    }

    @Override
    public void connect(int to, ConnectionListener listener) {
      attempt.accept(to);
      real.network().connect(to, listener);
    }
  }

  private TestNode start() throws IOException {
    world.start(world.node(2));
    world.node(2).kill();
    Environment counted = new Counted(world.start(world.node(1)), this::recordAttempt);
    return TestNode.start(
        world, world.messenger(counted, RpcLimits.DEFAULT, Hellos.of("here", ONE, 1, 1)));
  }

  private void recordAttempt(int to) {
    if (to == NodeIdentity.node(TWO)) {
      attempts.add(world.simulator.nowNanos());
    }
  }

  private List<Long> pauses() {
    List<Long> pauses = new ArrayList<>();
    for (int i = 1; i < attempts.size(); i++) {
      pauses.add(attempts.get(i) - attempts.get(i - 1));
    }
    return pauses;
  }

  @Test
  void backoffDoublesUpToMaximum() throws IOException {
    start();
    world.advance(TIME_NANOS);
    long maxPause = FIRST_PAUSE_NANOS;
    for (long pause : pauses()) {
      assertThat(pause).isBetween(maxPause / 2, maxPause + SLACK_NANOS);
      maxPause = Math.min(2 * maxPause, LONGEST_PAUSE_NANOS);
    }
    assertThat((long) attempts.size()).isGreaterThan(TIME_NANOS / LONGEST_PAUSE_NANOS);
  }

  /// Every node in a cluster reconnects to a lost node, so the attempts must be spread out by
  /// jitter.
  @Test
  void backoffHasJitter() throws IOException {
    start();
    world.advance(TIME_NANOS);
    List<Long> longest =
        pauses().stream().filter(pause -> pause > LONGEST_PAUSE_NANOS / 2).sorted().toList();
    assertThat(longest.getLast() - longest.getFirst()).isGreaterThan(LONGEST_PAUSE_NANOS / 4);
  }

  @Test
  void reconnectsImmediatelyAfterEstablishedLinkBreaks() throws Exception {
    TestNode one = start();
    world.advance(TIME_NANOS);
    TestNode two = TestNode.start(world, TWO);
    one.awaitPeers(two);
    two.awaitPeers(one);
    int before = attempts.size();
    long broken = world.simulator.nowNanos();
    world.network.breakConnections(1, 2);
    world.await(() -> attempts.size() > before);
    assertThat(attempts.getLast() - broken).isLessThan(FIRST_PAUSE_NANOS);
  }
}
