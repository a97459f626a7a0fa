/// The region's table metadata, stored as items of the system table.
///
/// ```
/// Catalogue ── in-memory view, read without locks ◀── CatalogueWatch: changes by other nodes
///     │ changes are conditional writes
///     ▼
/// SystemTable ─▶ SystemPartition ─▶ router ─▶ the system partition, replicated like any other
/// ```
///
/// The item `table/<name>` holds a table's description ([TableItem]), including its indexes and
/// partition count. The item `deleted/<name>/<label>` holds the metadata needed to read a stream
/// that outlives its table ([DeletedTables]).
///
/// Every system item is written through a [SystemRecord], which encodes it with [ItemFields].
///
/// Invariants:
///
/// - Every change to a table is a compare-and-set against the state that was read. On conflict, the
///   writer reads again.
/// - IDs of tables, indexes and groups are never reused.
///
/// The view may be stale by about 50 ms. A request that fails because of the view refreshes it and
/// retries once. Acting on catalogue changes is autoadmin's job.
@NullMarked
package dev.evenkeel.cluster.catalogue;

import org.jspecify.annotations.NullMarked;
