/// Sends the items of locally led partitions to the other regions of their global tables.
///
/// ```
/// Replicator ─▶ Link, per partition and peer: the change records ──┐
///                 └▶ Pass: all keys, in pages ─▶ PageComparison ───┴▶ Outbox, per table and peer
/// ```
///
/// A link is an ordinary reader of the table's stream, so it retains nothing. A link that finds its
/// records trimmed skips them and owes a pass. The same pass fills a new replica and verifies an
/// old one.
///
/// All positions are stored in the partition's `ReplicationState`. The state in this package is a
/// cache that a new leader rebuilds. The receiver ignores duplicates, so sending again is always
/// safe.
@NullMarked
package dev.evenkeel.service.globaltable.send;

import org.jspecify.annotations.NullMarked;
