/// Runs availability measurement and alarms across the cluster, and serves their admin operations.
///
/// ```
/// every process          up to three storage nodes
/// Reporter ──report──▶   Monitor ◀──alarms──▶ Monitor
///                          ├─ Evaluation: rules ─▶ alarms ─▶ log, webhook, Alertmanager
///                          └─ HistoryKeeper ─▶ History
/// ```
///
/// [Monitors] selects the monitors: the lowest-numbered connected node of each zone. All of them
/// receive every report and evaluate the rules, but only one raises and delivers alarms. It is
/// chosen by heartbeats instead of by consensus, so alarms work without a quorum. During a network
/// partition each side has one; their states merge afterwards.
///
/// [Monitoring] assembles the package.
@NullMarked
package dev.evenkeel.control.monitor;

import org.jspecify.annotations.NullMarked;
