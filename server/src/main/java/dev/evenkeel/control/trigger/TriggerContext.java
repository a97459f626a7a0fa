package dev.evenkeel.control.trigger;

import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.control.availability.InternalTables;
import dev.evenkeel.control.membership.Hosts;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.service.stream.StreamReader;

/// What the classes of triggers share in one process.
///
/// @param buckets the buckets that may receive discarded batches
public record TriggerContext(
    Environment environment,
    Telemetry telemetry,
    TriggerMeters meters,
    TriggerOptions options,
    RegionView region,
    RequestRouter router,
    SystemTable system,
    RegionHistory history,
    Hosts hosts,
    StreamReader streams,
    Arns arns,
    Bucket.Resolver buckets) {
  public Tasks tasks() {
    return environment.tasks();
  }

  /// Returns the region's time, which commit times can be compared with.
  public long nowMillis() {
    return region.peers().time().wallMillis();
  }

  long monotonicMillis() {
    return environment.clock().monotonicMillis();
  }

  InternalTables tables() {
    return new InternalTables(region.catalogue(), arns, region.peers().time());
  }

  public String functionArn(Trigger trigger) {
    return arns.of("lambda", "function:" + trigger.function());
  }

  /// Returns the claim of this process's workers.
  ShardState.Claim ownClaim() {
    return new ShardState.Claim(region.localNodes().self(), history.run().id());
  }
}
