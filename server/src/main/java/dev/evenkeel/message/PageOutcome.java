package dev.evenkeel.message;

/// The result of reading a page.
public sealed interface PageOutcome extends Outcome
    permits PageOutcome.Read, NotLeader, Refused, Unreadable {
  record Read(Page page) implements PageOutcome {}
}
