package dev.evenkeel.cluster.message;

/// The result of a request to a replica.
public sealed interface Outcome
    permits WriteOutcome,
        ReadOutcome,
        PageOutcome,
        SearchOutcome,
        ChangesOutcome,
        VersionsOutcome,
        MultiReadOutcome,
        DescriptionOutcome {}
