/// The suite behind `make bench`. It starts the server as users do and measures it from the
/// outside, next to a minimal baseline server (the ceiling).
///
/// [BenchSuite] runs these benchmarks. Each produces [Figure]s for the [Report].
///
/// - [Survey]: every feature through every interface, worst first
/// - [StartUp]: time to the first response, and resident memory
/// - [SingleItem]: GetItem and PutItem against the ceiling, and their latency at half load
/// - [Growth]: the same costs on a small and a large table
/// - [ColdReads], [LargeFilters]: reads from data that is larger than the cache
/// - [Clusters]: three nodes against etcd or another commit
/// - [SerialShare]: the thread that would limit a node with many cores
/// - [ScanRate]: Scan throughput on small items
/// - [QueryPage]: Query of an item collection against the ceiling
/// - [ManyItems]: batches and transactions against single-item writes
/// - [TestServer]: what a test suite waits for
/// - [Indexes]: write cost, lag and backfill rate of a global index
/// - [Routers]: the cost of a separate router process
/// - [EmptyRouteCache]: the impact of clearing a router's route cache
/// - [Backups]: restoring a table against writing it
/// - [ScrubCost]: the CPU time and memory of scrub
/// - [Predictability]: latency beside other tables, background jobs and restarts
/// - [CommitComparison]: this checkout against another commit
///
/// The main metric is the **CPU time of the server process** per operation. It is read from `/proc`
/// and covers user and system time, including garbage collection, compilation, flushes and
/// compactions. The load generator runs in the suite's process, so its cost is not counted. The two
/// sides of a comparison alternate every few seconds and the median over all rounds is reported, so
/// a noisy neighbor affects both equally.
///
/// Every process is warmed up before it is measured. Child processes exit with the suite.
///
/// Requires Linux. The load generator is part of the server module.
@NullMarked
package dev.evenkeel.suite;

import org.jspecify.annotations.NullMarked;
