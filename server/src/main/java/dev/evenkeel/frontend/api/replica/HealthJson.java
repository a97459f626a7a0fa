package dev.evenkeel.frontend.api.replica;

import dev.evenkeel.data.admin.GlobalTableReport;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.frontend.api.admin.ScrubOperations;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.service.globaltable.ReplicaHealth;
import dev.evenkeel.service.globaltable.ReplicaStatus;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Describes the state of a global table for operators.
public final class HealthJson {
  private HealthJson() {}

  /// Omits the keys of damaged items, which are user data.
  public static GlobalTableReport describe(ReplicaHealth health) {
    GlobalTable global = health.global();
    ReplicaStatus status = health.status();
    return new GlobalTableReport(
        health.table().name(),
        global.isMember()
            ? health.table().visibleStatus().name()
            : global.isOutdated() ? "OUTDATED" : "REMOVED",
        global.definition().coordinator().region(),
        ScrubOperations.time(status.updatedMillis()),
        time(status.report().lowestFloor()),
        JsonOut.singleLine(status.problem()),
        status.verification(),
        !global.isSettled() || !status.hasVerified(status.verification()),
        global.peers().stream().map(peer -> describe(health, peer)).toList(),
        health.findings().size());
  }

  private static GlobalTableReport.Replica describe(
      ReplicaHealth health, GlobalDefinition.Replica peer) {
    ReplicaStatus.Contact contact = health.status().contact(peer.number());
    RegionReport.@Nullable Link link = health.status().report().link(peer.number());
    @Nullable Duration lag = health.lag(peer);
    return new GlobalTableReport.Replica(
        peer.region(),
        health.global().status(peer).name(),
        ScrubOperations.time(contact.contactMillis()),
        JsonOut.singleLine(contact.problem()),
        lag == null ? null : lag.toMillis(),
        time(contact.receivedUpToMicros()),
        JsonRecords.decimal(link == null ? 0 : (double) link.passed() / RegionReport.COMPLETE, 3),
        ScrubOperations.time(contact.verifiedMillis()));
  }

  private static String time(long micros) {
    return ScrubOperations.time(TimeUnit.MICROSECONDS.toMillis(Math.max(0, micros)));
  }
}
