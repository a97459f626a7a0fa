package dev.evenkeel.message;

import dev.evenkeel.model.ApiException;

/// The read was rejected with an error that is returned to the client.
public record Refused(ApiException error) implements ReadOutcome, PageOutcome, TogetherOutcome {}
