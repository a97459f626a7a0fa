package dev.evenkeel.guarantees;

import org.jspecify.annotations.Nullable;

/// A stream record. The images are values, and are null if the item was absent.
///
/// @param isExpiry whether the record attributes a deletion to TTL
public record Change(
    String key, @Nullable String before, @Nullable String after, boolean isExpiry) {}
