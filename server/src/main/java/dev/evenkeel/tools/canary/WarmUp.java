package dev.evenkeel.tools.canary;

import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Transport;
import java.time.Duration;
import java.util.List;

/// Sends a canary's requests through a process that has just started, so that the JVM loads and
/// compiles their code before clients arrive. Half of them go to a partition that the process
/// leads. The results are not reported.
public final class WarmUp implements AutoCloseable {
  /// The JVM first compiles a method after 200 calls.
  private static final int PROBES = 450;

  private static final int PROBES_PER_PLAN = 25;

  /// A cluster is better off with a cold process than without it.
  private static final Duration TIME_MAX = Duration.ofSeconds(12);

  private final Canary.Setup setup;
  private final int node;
  private final Runnable requestLeadership;
  private volatile boolean isClosed;

  /// @param setup its first endpoint is that of the process
  /// @param requestLeadership requests that the node lead a partition of the canary table
  public WarmUp(Canary.Setup setup, int node, Runnable requestLeadership) {
    this.setup = setup;
    this.node = node;
    this.requestLeadership = requestLeadership;
  }

  /// @param done runs when the probes have ended, and also when the time is up
  public void start(Tasks tasks, Runnable done) {
    tasks.after(
        TIME_MAX,
        () -> {
          close();
          done.run();
        });
    tasks.fork(
        "warm-up",
        () -> {
          run();
          done.run();
        });
  }

  private void run() {
    try {
      probe(setup.fixed().get().getFirst());
    } catch (ClientException e) {
      System.getLogger(WarmUp.class.getName())
          .log(System.Logger.Level.INFO, "the warm-up ended early: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void probe(Transport.Endpoint own) throws ClientException, InterruptedException {
    Probe probe = new Probe(setup.transport(), setup.clock(), "warm-up/" + setup.run() + "/");
    Plan plan = Plan.NONE;
    List<CanaryPlan.Key> led = List.of();
    for (int i = 0; i < PROBES && !isClosed; i++) {
      if (i % PROBES_PER_PLAN != 0) {
        List<CanaryPlan.Key> keys = i % 2 == 0 || led.isEmpty() ? plan.targets() : led;
        probe.writeAndRead(own, plan, keys.get(i / 2 % keys.size()));
        continue;
      }
      if (led.isEmpty()) {
        requestLeadership.run();
        plan = Plan.fetch(setup.transport(), own);
        led = plan.targets().stream().filter(key -> key.leader() == node).toList();
      }
      if (plan.targets().isEmpty()) {
        return;
      }
      // Transactions are rare here, because they load several other nodes.
      probe.run(own, plan, i / PROBES_PER_PLAN);
    }
  }

  /// Ends the warm-up after its current probe. Thread-safe.
  @Override
  public void close() {
    isClosed = true;
  }
}
