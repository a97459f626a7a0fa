/// Accounts for the heap, so that work waits or fails before the process does.
///
/// ## Work in progress
///
/// [Memory] has a [MemoryPool] for each stage of a request. The pools only count bytes: they
/// allocate nothing, never block, and have no clock or thread.
///
/// A *share* is an eighth of the heap beyond 80 MB, and at least a 32nd of the heap.
///
/// - Parsed requests, including those from other nodes, get one share. One request may add a sixth
///   of the heap.
/// - The items that replicas read and write for requests get the same.
/// - Log entries that wait for a slow store get one share.
/// - Changes on their way to global indexes get half a share plus one batch.
///
/// The endpoint has limits of its own. Requests over 64 KB get a quarter of the heap, but at least
/// 32 MB, until the server responds. Responses over 128 KB get a quarter until the client has read
/// them, and one connection can take a quarter of what is free.
///
/// ## What outlives a request
///
/// [Heap] has the limits of a whole process. Anything that a client can make larger belongs to one
/// of three mechanisms:
///
/// - State that can be computed again or forgotten goes into the [HeapCache].
/// - State that must stay is tracked by a [HeapShare], and its owner rejects growth beyond that.
/// - Records that wait for an outside service take their memory from the [FairPool].
@NullMarked
package dev.evenkeel.platform.memory;

import org.jspecify.annotations.NullMarked;
