package dev.evenkeel.message;

import dev.evenkeel.model.ApiException;

/// The service takes no such read now, and the caller is told so.
public record Refused(ApiException error) implements ReadOutcome, PageOutcome, TogetherOutcome {}
