package dev.evenkeel.cluster.message;

/// The read failed because of a server-side error.
public record ReadFailed(String reason)
    implements ReadOutcome,
        PageOutcome,
        SearchOutcome,
        ChangesOutcome,
        VersionsOutcome,
        MultiReadOutcome,
        DescriptionOutcome {}
