package dev.evenkeel.service.globaltable;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// What this region knows about the progress of one global table. Times are epoch milliseconds on
/// the region clock, or 0 for never.
///
/// @param table the ID of the local table
/// @param id see [GlobalDefinition]
/// @param report this region's latest complete report
/// @param problem why the latest round could not complete a report; otherwise empty
/// @param verification the number of the latest verification that any region has requested
/// @param startedMillis when the current passes were requested
public record ReplicaStatus(
    long table,
    long id,
    long updatedMillis,
    RegionReport report,
    String problem,
    long verification,
    long startedMillis,
    List<Contact> contacts) {
  private static final int VERSION = 0x01;
  private static final int BYTES_TYPICAL = 512;

  /// The state of one peer.
  ///
  /// @param report the latest report that was received from it
  /// @param problem why the latest exchange has failed; otherwise empty
  /// @param clockAheadMillis the least by which the peer's clock is ahead; negative if it is behind
  /// @param verifiedMillis the start of the latest passes to the peer that have all ended
  public record Contact(
      int peer,
      RegionReport report,
      long contactMillis,
      String problem,
      long clockAheadMillis,
      long verifiedMillis) {
    static Contact none(int peer) {
      return new Contact(peer, RegionReport.NONE, 0, "", 0, 0);
    }

    /// Returns the time up to which this region has the peer's writes, or 0 if that is unknown.
    /// After a clock was ahead, commit times are in the future and do not show when a write was
    /// made.
    public long receivedUpToMicros() {
      long reportedAt =
          TimeUnit.MILLISECONDS.toMicros(contactMillis + Math.min(0, clockAheadMillis));
      return report.confirmedMicros() > reportedAt ? 0 : report.confirmedMicros();
    }
  }

  static ReplicaStatus none(long table, long id) {
    return new ReplicaStatus(table, id, 0, RegionReport.NONE, "", 0, 0, List.of());
  }

  public Contact contact(int peer) {
    return contacts.stream()
        .filter(each -> each.peer == peer)
        .findFirst()
        .orElse(Contact.none(peer));
  }

  /// Whether the passes of all regions have completed a verification.
  public boolean hasVerified(long number) {
    return report.hasVerified(number)
        && contacts.stream().allMatch(each -> each.report.hasVerified(number));
  }

  /// Requests a verification, unless a later one has been requested.
  ReplicaStatus verifying(long number, long nowMillis) {
    return number <= verification
        ? this
        : new ReplicaStatus(table, id, updatedMillis, report, problem, number, nowMillis, contacts);
  }

  byte[] encode() {
    WireWriter out =
        new WireWriter(BYTES_TYPICAL).int8(VERSION).int64(table).int64(id).int64(updatedMillis);
    report.write(out).text(problem).int64(verification).int64(startedMillis);
    return out.list(
            contacts,
            each ->
                each.report
                    .write(out.varint(each.peer))
                    .int64(each.contactMillis)
                    .text(each.problem)
                    .int64(each.clockAheadMillis)
                    .int64(each.verifiedMillis))
        .finish();
  }

  static ReplicaStatus decode(byte[] stored) {
    try {
      WireReader in = new WireReader(stored);
      in.version(VERSION);
      return new ReplicaStatus(
          in.int64(),
          in.int64(),
          in.int64(),
          RegionReport.read(in),
          in.text(),
          in.int64(),
          in.int64(),
          in.list(
              GlobalDefinition.REPLICAS_MAX,
              () ->
                  new Contact(
                      in.varint(),
                      RegionReport.read(in),
                      in.int64(),
                      in.text(),
                      in.int64(),
                      in.int64())));
    } catch (IOException e) {
      throw new IllegalStateException("cannot decode the status of a global table", e);
    }
  }
}
