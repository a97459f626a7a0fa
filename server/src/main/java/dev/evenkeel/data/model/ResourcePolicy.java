package dev.evenkeel.data.model;

/// A table's resource-based policy. It is stored and returned, but not enforced.
///
/// @param document the JSON policy document, as the API returns it
/// @param revision increases with each new policy for the table
public record ResourcePolicy(String document, long revision) {}
