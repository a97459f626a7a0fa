package dev.evenkeel.testing;

import java.net.URI;

/// A running server that a test can use.
///
/// @param endpoint the endpoint for DynamoDB clients, which may use any credentials and any region
public record Evenkeel(URI endpoint) {}
