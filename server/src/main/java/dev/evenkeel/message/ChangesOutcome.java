package dev.evenkeel.message;

/// The result of reading change records.
public sealed interface ChangesOutcome extends Outcome
    permits ChangesOutcome.Read, NotLeader, Unreadable {
  record Read(ChangesPage page) implements ChangesOutcome {}
}
