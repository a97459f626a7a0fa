package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.WriteOutcome;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of evaluating a request against a partition's latest state.
public sealed interface Verdict {
  /// The outcome of a successful change that returns no data.
  WriteOutcome.Applied CHANGED = new WriteOutcome.Applied(null, null, Map.of(), -1);

  /// The requested keys belong to another partition.
  Verdict WRONG_PARTITION = new Respond(new NotLeader(0), null);

  /// A response that needs no log entry.
  ///
  /// @param dependsOn the latest in-flight entry that the evaluation read, which must be applied
  ///   before responding; null if there is none
  record Respond(WriteOutcome outcome, @Nullable Proposal dependsOn) implements Verdict {}

  /// Entries to propose, in order. An entry is applied only if all earlier ones are.
  ///
  /// @param outcome the response to send once the last entry is applied
  record Propose(List<Entry> entries, WriteOutcome outcome) implements Verdict {}

  /// The contents of one command.
  ///
  /// @param micros a lower bound for its commit time, in epoch microseconds
  record Entry(long micros, PartitionStats statsDelta, List<Command.Mutation> mutations) {
    public int encodedBytes() {
      return Command.encodedBytes(statsDelta, mutations);
    }
  }

  /// Some required state is not in memory. Evaluate the request again after loading these keys.
  ///
  /// @param keys the stored keys to load
  record OnDisk(List<byte[]> keys) implements Verdict {}

  /// The request takes too long for a shared thread. Evaluate it again in a long step.
  record TooLong() implements Verdict {}

  /// The conditions are too expensive for the serial executor. Run `task` on any thread, then
  /// evaluate the request again.
  record Expensive(Runnable task) implements Verdict {}
}
