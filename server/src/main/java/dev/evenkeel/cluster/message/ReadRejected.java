package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.ApiException;

/// The read was rejected with an error that is returned to the client.
public record ReadRejected(ApiException error)
    implements ReadOutcome, PageOutcome, SearchOutcome, MultiReadOutcome {}
