package dev.evenkeel.cluster.message;

/// The result of reading a page.
public sealed interface PageOutcome extends Outcome
    permits PageOutcome.Read, NotLeader, ReadRejected, ReadFailed {
  record Read(Page page) implements PageOutcome {}
}
