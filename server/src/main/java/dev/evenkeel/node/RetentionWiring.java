package dev.evenkeel.node;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.storagenode.ChangeRetention;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.service.stream.ShardRollover;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Starts the tasks that close shards and trim change records.
record RetentionWiring(
    Environment environment, LocalNodes nodes, StartupState state, RetentionLimits limits) {
  /// @param consumers everything else that needs change records
  void start(
      TaskRunner runner,
      List<ChangeRetention.ChangeConsumer> consumers,
      Supplier<Duration> shardLifetime) {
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
    ChangeRetention retention = new ChangeRetention(nodes, environment);
    consumers.forEach(retention::add);
    retention.add(rollover);
    runner.start(rollover.task());
    runner.start(retention.task());
  }
}
