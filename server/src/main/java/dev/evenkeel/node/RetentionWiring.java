package dev.evenkeel.node;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.ChangeRetention;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StreamRetention;
import dev.evenkeel.service.index.Propagator;
/// Starts the consumers of the partitions' change records: global indexes and streams.
import dev.evenkeel.service.stream.ShardRollover;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

record RetentionWiring(Environment environment, LocalNodes nodes, StartupState state) {
  /// Returns the conditions that must all hold before a split parent is dropped.
  List<Predicate<StorageReplica>> start(
      TaskRunner runner,
      Propagator propagator,
      RetentionLimits limits,
      Supplier<Duration> shardLifetime) {
    ChangeRetention retention = new ChangeRetention(nodes, environment);
    propagator.start(runner);
    retention.add(propagator);
    StreamRetention streams = new StreamRetention(environment.clock(), limits);
    retention.add(streams);
    ShardRollover rollover =
        new ShardRollover(
            nodes,
            state.catalogue(),
            environment.clock(),
            () ->
                state.version().allows(Feature.SHARD_ROLLOVER)
                    ? shardLifetime.get()
                    : Duration.ZERO,
            limits.streams());
    retention.add(rollover);
    runner.start(rollover.task());
    runner.start(retention.task());
    return List.of(
        propagator::isDoneWith,
        streams::isDoneWith,
        replica -> !replica.progress().archived().isBehind());
  }
}
