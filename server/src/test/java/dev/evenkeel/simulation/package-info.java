/// Deterministic simulation of a node or a cluster, in one thread, under virtual time, from a
/// single seed.
///
/// Any test that needs a disk that loses unsynced writes can use [SimulatedDisk] on its own:
///
/// ```java
/// SimulatedDisk disk = SimulatedDisk.inline(seed);      // sync completes before it returns
/// disk.faults().failNext(DiskFaults.Operation.SYNC);    // "Input/output error", pages are lost
/// disk.crash(CrashLoss.EVERYTHING);                     // power loss; reopen the files
/// ```
///
/// [SimulatedNetwork] connects nodes with TCP-like connections. It models latency, bandwidth,
/// one-way cuts, isolated zones, slow nodes and broken connections. For protocols that must
/// tolerate it, it can also drop, duplicate and reorder frames.
@NullMarked
package dev.evenkeel.simulation;

import org.jspecify.annotations.NullMarked;
