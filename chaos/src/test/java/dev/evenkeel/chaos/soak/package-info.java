/// `make soak`: two secure regions run for hours with every feature, under faults.
///
/// ```
/// Soak ─▶ Faults ─▶ game days, restarts and damage, one after the other
///      ─▶ Jobs ───▶ copies, temporary tables and users, during the faults
///      ─▶ CheckedTable ─▶ the checker of the guarantees, all the time
///      ─▶ Sampler ─▶ Samples, in a file ─▶ Growth, after the run
/// ```
@NullMarked
package dev.evenkeel.chaos.soak;

import org.jspecify.annotations.NullMarked;
