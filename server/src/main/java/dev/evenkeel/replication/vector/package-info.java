/// Searches a replica of a vector index.
///
/// The entries in the store are the only durable state. Everything else here is a cache that a
/// replica may lose at any time.
///
/// ```
///  applied entries ─▶ ReplicaVectors ─▶ CachedRange ─▶ VectorSet: codes, filter values, graph
///                                                          │ candidates
///  SearchVectors ───────────────────────▶ SearchRun ◀──────┘
///                                             └─▶ store: current entries, exact scores
/// ```
///
/// A [SearchRun] takes its candidates from the cheapest source that is available: the graph, all
/// codes, or the store. It then reads each candidate from the store, so a result never has a
/// deleted entry or an old score. The first search of a large range starts a [CachedRange]. Its job
/// loads the codes and then links them, within the process's [VectorMemory].
@NullMarked
package dev.evenkeel.replication.vector;

import org.jspecify.annotations.NullMarked;
