package dev.evenkeel.frontend.api.replica;

import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.frontend.api.admin.ScrubOperations;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.service.globaltable.ReplicaHealth;
import dev.evenkeel.service.globaltable.ReplicaStatus;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes the state of a global table for operators.
public final class HealthJson {
  private HealthJson() {}

  /// Writes into the current object. It omits the keys of damaged items, which are user data.
  public static JsonOut write(ReplicaHealth health, JsonOut out) {
    GlobalTable global = health.global();
    ReplicaStatus status = health.status();
    out.string("table", health.table().name())
        .string("status", global.isMember() ? health.table().visibleStatus().name() : "REMOVED")
        .string("coordinator", global.definition().coordinator().region())
        .string("checked", ScrubOperations.time(status.updatedMillis()))
        .string("floor", time(status.report().lowestFloor()))
        .string("problem", JsonOut.singleLine(status.problem()))
        .number("verification", status.verification())
        .bool("verifying", !global.isSettled() || !status.hasVerified(status.verification()))
        .array("replicas");
    global.peers().forEach(peer -> write(health, peer, out));
    return out.endArray().number("damaged", health.findings().size());
  }

  private static void write(ReplicaHealth health, GlobalDefinition.Replica peer, JsonOut out) {
    ReplicaStatus.Contact contact = health.status().contact(peer.number());
    RegionReport.@Nullable Link link = health.status().report().link(peer.number());
    @Nullable Duration lag = health.lag(peer);
    out.object()
        .string("region", peer.region())
        .string("status", health.global().status(peer).name())
        .string("contact", ScrubOperations.time(contact.contactMillis()))
        .string("problem", JsonOut.singleLine(contact.problem()))
        .number("lagMillis", lag == null ? null : Long.valueOf(lag.toMillis()))
        .string("receivedUpTo", time(contact.receivedUpToMicros()))
        .decimal("compared", link == null ? 0 : (double) link.passed() / RegionReport.COMPLETE, 3)
        .string("verified", ScrubOperations.time(contact.verifiedMillis()))
        .end();
  }

  private static String time(long micros) {
    return ScrubOperations.time(TimeUnit.MICROSECONDS.toMillis(Math.max(0, micros)));
  }
}
