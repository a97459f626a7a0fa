package dev.evenkeel.cluster.message;

/// The result of reading change records.
public sealed interface ChangesOutcome extends Outcome
    permits ChangesOutcome.Read, NotLeader, ReadFailed {
  record Read(ChangesPage page) implements ChangesOutcome {}
}
