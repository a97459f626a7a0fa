package dev.evenkeel.message;

/// The read failed because of a server-side error.
public record Unreadable(String reason)
    implements ReadOutcome, PageOutcome, ChangesOutcome, TogetherOutcome, DescriptionOutcome {}
