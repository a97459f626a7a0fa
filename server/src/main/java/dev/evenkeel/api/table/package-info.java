/// Operations on tables and their indexes, capacity, tags, policies and Time to Live (TTL).
///
/// Validation is separate from the operations. Table definitions are checked by [Tables],
/// [KeyRules], [LocalIndexRules], [GlobalIndexRules], [ProjectionRules], [CapacityRules],
/// [StreamRules], [EncryptionRules], [TagRules] and [PolicyRules]. Updates are checked by
/// [UpdateParts] and [GlobalIndexUpdates].
///
/// Operations for unsupported features respond as DynamoDB does when the feature is disabled.
@NullMarked
package dev.evenkeel.api.table;

import org.jspecify.annotations.NullMarked;
