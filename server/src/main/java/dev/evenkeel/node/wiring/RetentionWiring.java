package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.control.status.ClockOperations;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.ChangeRetention;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StreamRetention;
import dev.evenkeel.replication.storagenode.TrustedTimeFile;
import dev.evenkeel.service.expiry.ExpiryBackfiller;
import dev.evenkeel.service.expiry.ExpirySweeper;
import dev.evenkeel.service.index.Propagator;
import dev.evenkeel.service.stream.ShardRollover;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Starts what deletes data as it ages: the trusted time, TTL, and the consumers of the partitions'
/// change records.
final class RetentionWiring {
  private final Environment environment;
  private final Telemetry telemetry;
  private final LocalNodes nodes;
  private final StartupState state;
  private final TrustedTimeFile timeFile;

  RetentionWiring(
      Environment environment, Telemetry telemetry, LocalNodes nodes, StartupState state) {
    this.environment = environment;
    this.telemetry = telemetry;
    this.nodes = nodes;
    this.state = state;
    this.timeFile = new TrustedTimeFile(nodes);
  }

  ClockOperations clock() {
    return new ClockOperations(nodes, timeFile.task()::wake);
  }

  void startExpiry(
      TaskRunner runner,
      RequestRouter router,
      BackgroundScheduler scheduler,
      Supplier<Duration> delay,
      TestWiring testing,
      BooleanSupplier isForDevelopment) {
    Catalogue catalogue = state.catalogue();
    runner.start(timeFile.task());
    runner.start(
        new ExpirySweeper(
                environment,
                telemetry,
                nodes,
                catalogue,
                scheduler,
                delay,
                testing::holdsExpiry,
                isForDevelopment,
                testing.isForTests())
            .task());
    runner.start(new ExpiryBackfiller(environment, nodes, router, catalogue, scheduler).task());
  }

  /// Returns the conditions that must all hold before a split parent is dropped.
  List<Predicate<StorageReplica>> start(
      TaskRunner runner,
      Propagator propagator,
      RetentionLimits limits,
      Supplier<Duration> shardLifetime) {
    ChangeRetention retention = new ChangeRetention(nodes, environment);
    propagator.start(runner);
    retention.add(propagator);
    StreamRetention streams = new StreamRetention(limits);
    retention.add(streams);
    ShardRollover rollover =
        new ShardRollover(
            nodes, state.catalogue(), environment.clock(), shardLifetime, limits.streams());
    retention.add(rollover);
    runner.start(rollover.task());
    runner.start(retention.task());
    return List.of(
        propagator::isDoneWith,
        streams::isDoneWith,
        replica -> !replica.progress().archived().isBehind());
  }
}
