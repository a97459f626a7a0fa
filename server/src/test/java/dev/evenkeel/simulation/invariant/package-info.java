/// The invariants that must hold under any fault: single-key histories are linearizable,
/// acknowledged writes are durable, totals and indexes match the items, and nothing grows without
/// bound.
@NullMarked
package dev.evenkeel.simulation.invariant;

import org.jspecify.annotations.NullMarked;
