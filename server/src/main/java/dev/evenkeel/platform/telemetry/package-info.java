/// A process's metrics and logs: counters, gauges, latency histograms, named events and JSON log
/// lines.
///
/// ```
/// hot path ──add──▶ Counter, LatencyHistogram, OperationMeter, Probes   (striped adders, no lookup)
///                                   │ read only during a scrape
///                                   ▼
/// GET /metrics ──▶ Telemetry.scrape ──▶ Exposition (Micrometer's Prometheus registry)
/// ```
///
/// - [Telemetry] is the root, with one injected instance per process. It creates [Counter]s,
///   gauges, [LatencyHistogram]s and one [OperationMeter] per API operation. Callers keep these in
///   fields, so nothing is looked up by name during a request. Each storage node gets its own view:
///   counters and histograms are summed across the nodes of a process, while gauges get a `node`
///   label.
/// - [RequestMeters] counts requests per table for availability. A background task drains the
///   meters into immutable [Tally] values.
/// - [Probes] counts named events, such as `wal.torn-tail-truncated`. A simulation campaign fails
///   if an expected event never occurred. Operators see the same events as `evenkeel_events_total`.
/// - [JsonLines] formats a log record as one line of JSON, and [Logs] installs it for the whole
///   process. Code logs through `System.Logger` and attaches values as [Field] parameters. Log a
///   problem as a warning and its end as `INFO`, so that [SummarizingHandler] can count the
///   repeats.
///
/// Metric names are lowercase, dotted and unprefixed: `wal.syncs` is exposed as
/// `evenkeel_wal_syncs_total`. Label values come only from fixed sets (operations, error names,
/// states) and never from client input, which bounds the number of series. A source that is
/// registered with [Telemetry#collect] limits its series itself. Durations are recorded in
/// nanoseconds and exposed in seconds.
///
/// Threading: recording is thread-safe and never blocks. This package reads no clock; callers pass
/// in the durations they measure.
///
/// Micrometer is loaded on the first scrape rather than at startup, so a node that is never scraped
/// pays only for the adders.
@NullMarked
package dev.evenkeel.platform.telemetry;

import org.jspecify.annotations.NullMarked;
