/// Operations on tables and their indexes, capacity, tags, policies and Time to Live (TTL).
///
/// Validation is separate from the operations. The `schema` package checks table definitions,
/// [TagRules] and [PolicyRules] check tags and policies, and [RequestedChanges] checks updates.
///
/// Operations for unsupported features respond as DynamoDB does when the feature is disabled.
@NullMarked
package dev.evenkeel.frontend.api.table;

import org.jspecify.annotations.NullMarked;
