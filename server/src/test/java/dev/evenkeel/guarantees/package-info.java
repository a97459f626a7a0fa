/// Checks the promises in `docs/reference/guarantees.md`, from what clients sent and received.
///
/// This package imports nothing from the server, so it cannot repeat the server's mistakes. It
/// never computes the right value. It asks whether any write can explain what a client saw.
///
/// A [Dataset] holds the writes to one table, and a [ReplicaView] judges what one region returns.
/// Every put must have a value of its own. Times are in µs on the clients' clock, except those that
/// a server reports, which [RegionClock] translates. Nothing here is thread-safe.
@NullMarked
package dev.evenkeel.guarantees;

import org.jspecify.annotations.NullMarked;
