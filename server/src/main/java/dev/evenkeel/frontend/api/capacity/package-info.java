/// Enforces table throughput limits. Each request is either admitted or throttled with an error
/// that names the limit.
///
/// ```
/// api.item ─▶ TableAdmission ─▶ admission.RouterBuckets     admit the request?
///                   └─ no ─▶ Throttle ─▶ the error that AWS returns
/// ```
///
/// Admission takes tokens for an estimate: the size of the item being put, or one unit. The
/// difference is settled when the outcome reports the consumed capacity.
///
/// The rates are managed in [dev.evenkeel.cluster.admission]. Partitions, nodes and lagging indexes
/// can also reject requests; they do so elsewhere.
@NullMarked
package dev.evenkeel.frontend.api.capacity;

import org.jspecify.annotations.NullMarked;
