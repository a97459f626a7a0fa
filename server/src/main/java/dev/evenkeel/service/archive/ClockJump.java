package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The place in a group's log at which its commit times jumped into the future. Times are in µs
/// since the epoch. Methods block.
///
/// @param before the last commit time before the jump, or 0
/// @param after the first commit time after it
/// @param isFromClock whether the leader's clock supplied that time. A transaction can also carry
///   it from another group, even after the clock has been corrected.
record ClockJump(long before, long after, boolean isFromClock) {

  /// Extends the gap for a wrong clock that no process has seen being set, because that happened
  /// during a restart or under an earlier release. All writes since the first jump have wrong
  /// times.
  static Gap extend(Gap gap, ArchiveReader reader, Collection<StorageReplica> replicas)
      throws IOException {
    long now = gap.from() + Coverage.LEDGER_LOOKAHEAD;
    if (reader.coverage().gaps(Gap.CLOCK).stream().anyMatch(known -> known.contains(now))) {
      return gap;
    }
    List<StorageReplica> ahead =
        replicas.stream()
            .filter(each -> each.state().newestCommit() - now > ClockSteps.UNSEEN_LEAD_MAX)
            .toList();
    List<ClockJump> jumps = reader.each(ahead, replica -> find(reader, replica, gap.from()));
    long first = jumps.stream().mapToLong(ClockJump::after).min().orElse(0);
    long from =
        jumps.stream()
            .filter(each -> each.isFromClock || each.after == first)
            .mapToLong(ClockJump::before)
            .max()
            .orElse(gap.from());
    return new Gap(Gap.CLOCK, 0, from, gap.to());
  }

  private static ClockJump find(ArchiveReader reader, StorageReplica replica, long micros)
      throws IOException {
    @Nullable PartitionSnapshot base =
        SnapshotChoice.of(reader, replica.group(), micros, Long.MAX_VALUE).latest();
    ArchivedHistory history = reader.history(replica.group());
    long before = base == null ? 0 : base.micros();
    long future = micros + Coverage.LEDGER_LOOKAHEAD + ClockSteps.UNSEEN_LEAD_MAX;
    for (LogBatch batch :
        history.plan(base == null ? 0 : base.slot(), each -> each.micros() > future)) {
      if (batch.micros() <= future) {
        before = Math.clamp(batch.micros(), before, micros);
        continue;
      }
      for (Command command : commands(history, batch)) {
        if (command.commitMicros() > future) {
          return new ClockJump(
              before,
              command.commitMicros(),
              !ReservedGroups.has(replica.group()) && isPlainWrite(command));
        }
        before = Math.clamp(command.commitMicros(), before, micros);
      }
    }
    return new ClockJump(before, replica.state().newestCommit(), false);
  }

  /// Whether a command writes an item without releasing a transaction's lock.
  private static boolean isPlainWrite(Command command) {
    return command.mutations().stream()
            .anyMatch(
                each -> each instanceof Command.Mutation.Put(var key, _) && StoredKeys.isItem(key))
        && command.mutations().stream()
            .noneMatch(each ->
                each instanceof Command.Mutation.Delete(var key)
                    && StoredKeys.isOf(StoredKeys.Kind.LOCK, key));
  }

  private static List<Command> commands(ArchivedHistory history, LogBatch batch)
      throws IOException {
    return history.entriesIfIntact(batch).stream()
        .flatMap(entry ->
            entry.value() instanceof Value.Command(var bytes)
                ? Stream.of(Command.decode(ByteBuffer.wrap(bytes)))
                : Stream.empty())
        .toList();
  }
}
