package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;
import org.jspecify.annotations.Nullable;

/// The key values that a query selects. Their types match the key schema.
///
/// @param partition the partition key value
/// @param sort the range of sort keys, or null for all
public record KeyCondition(AttributeValue partition, @Nullable SortRange sort) {}
