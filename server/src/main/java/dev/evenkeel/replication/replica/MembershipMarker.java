package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.wal.AppendOutcome;
import dev.evenkeel.engine.wal.LogListener;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// The log record that separates two memberships of a node in the same group.
///
/// The log frees whole segments, so records of a removed replica can stay in it for a long time.
/// [GroupRecovery] discards every record of the group before the marker. The marker is an ordinary
/// base record at slot 0, which older releases ignore.
public final class MembershipMarker {
  static final long SLOT = 0;

  private MembershipMarker() {}

  /// Appends the marker for a group that has no replica on this node. When the result completes,
  /// the caller must drop the group from the log before opening a replica.
  ///
  /// @return completes with an empty string when the marker is durable, or with an error message;
  ///   may never complete if the log is closed in the meantime
  public static CompletableFuture<String> append(
      ReplicaContext node, long group, Configuration configuration) {
    CompletableFuture<String> result = new CompletableFuture<>();
    LogListener listener =
        new LogListener() {
          @Override
          public void durable(long sequence) {
            result.complete("");
          }

          @Override
          public void failed(IOException cause) {
            result.complete("the log has failed: " + cause.getMessage());
          }
        };
    AppendOutcome outcome = line(configuration).appendTo(node.log().group(group, listener));
    if (outcome != AppendOutcome.ACCEPTED) {
      result.complete("the log rejects writes: " + outcome);
    }
    return result;
  }

  static LogRecords.Encoded line(Configuration configuration) {
    return LogRecords.encode(new AcceptorRecord.Based(SLOT, configuration), 0);
  }
}
