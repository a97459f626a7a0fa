/// Keeps the last hour of traffic and events in memory, for the console's charts.
///
/// ```
/// request meters ───┐
/// ActivityCounters ─┼─▶ ActivitySampler ──report──▶ Timeline ◀── EventDetector
/// partition demand ─┘   (each process)              (each monitor)
/// ```
///
/// Every monitor has the whole timeline, and a new one copies it from the others. It therefore
/// survives the loss of a node and a rolling restart, and needs no quorum. [ActivityReport]
/// combines the monitors' views. Nothing is stored.
@NullMarked
package dev.evenkeel.control.activity;

import org.jspecify.annotations.NullMarked;
