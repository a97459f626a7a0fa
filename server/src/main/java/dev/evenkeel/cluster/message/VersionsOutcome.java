package dev.evenkeel.cluster.message;

/// The result of reading the versions in a key range.
public sealed interface VersionsOutcome extends Outcome
    permits VersionsOutcome.Read, NotLeader, ReadFailed {
  record Read(VersionPage page) implements VersionsOutcome {}
}
