/// The load generator behind `evenkeel bench`. It works with any DynamoDB-compatible endpoint.
///
/// ```
/// BenchCommand ─▶ Bench ─▶ TableSetup     describe, create, wait (blocking)
///                   │
///                   ├─▶ Driver (one per event loop) ─▶ Schedule        when operation k starts
///                   │      │                        ─▶ OperationSource which operation and key
///                   │      │                        ─▶ Measurements    latency, errors
///                   │      └─▶ Connection ─▶ RequestFactory (templates) ─▶ socket
///                   │                     ◀─ ResponseReader             ◀─ socket
///                   └─▶ BenchResult ─▶ text or JSON
/// ```
///
/// **Low overhead.** The generator usually shares a machine with the server it measures. Building a
/// request takes one array copy and a few patched bytes. Only the status and length of a response
/// are parsed, plus the body of an error or a page. There is no object tree and no JSON library.
///
/// **No coordinated omission.** With a target rate (open loop), operation *k* is due at `start + k
/// / rate` regardless of earlier operations. Its latency is measured from that time, so a server
/// stall shows in every operation it delays. Without a rate (closed loop), each connection sends
/// its next request when the previous response arrives. The result then also includes *corrected*
/// percentiles, which count a stall once for every operation that would have started during it.
/// This is HdrHistogram's correction, with the connection's mean latency as the expected interval.
///
/// **Workloads** are YCSB's load and A to F, plus four of our own. Keys follow YCSB's
/// distributions: scrambled Zipfian with exponent 0.99, uniform, or latest. All random choices
/// derive from one seed.
///
/// Threading: a [dev.evenkeel.tools.bench.Driver] and its connections are confined to one event
/// loop. Drivers share only the counter of inserted keys. The calling thread collects the results.
///
/// Errors: rejected requests, lost connections and timeouts are counted by name and never retried.
/// A problem that prevents a run from starting is reported as a one-line
/// [dev.evenkeel.tools.bench.BenchFailure].
///
/// The comparison with a bare server is in the `bench` module.
///
/// References: Cooper et al., *Benchmarking Cloud Serving Systems with YCSB* (2010); Gray et al.,
/// *Quickly Generating Billion-Record Synthetic Databases* (1994); Tene, *How NOT to Measure
/// Latency*.
@NullMarked
package dev.evenkeel.tools.bench;

import org.jspecify.annotations.NullMarked;
