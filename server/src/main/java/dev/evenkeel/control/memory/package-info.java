/// Keeps a cluster within the heaps of its nodes.
///
/// A request that ends a process can be sent to the next one. A table that ends a process is worse,
/// because it is still there after the restart. [HeapLimits] therefore rejects tables, indexes,
/// splits and records before they are stored. The replicas of a node have three thresholds:
///
/// ```
/// 1/3 of the heap   the catalogue accepts no more partitions                       HeapLimits
/// 2/3               the node opens no more replicas, not even for a failed node    ReplicaMemory
/// 3/4               the node does not start, and names the setting that it needs   ReplicaMemory
/// ```
///
/// The limits rest on estimates, so [HeapAlarm] also watches the real heap. The shares themselves
/// are defined in `platform.memory`.
@NullMarked
package dev.evenkeel.control.memory;

import org.jspecify.annotations.NullMarked;
