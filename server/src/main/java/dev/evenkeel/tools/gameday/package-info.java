/// Game days: faults are injected into a cluster under checked traffic. The manual is
/// `docs/operate/game-days.md`.
///
/// [GameDay] runs a [Scenario]. It injects one [Fault] at a time, undoes it, and waits until the
/// cluster has recovered. At the end it verifies the workloads of `tools.workload` and runs a
/// scrub.
///
/// A [Site] is where the faults are injected: a disposable [LocalCluster], or a real cluster
/// through the operator's [FaultCommand]. A [GuardedCommand] undoes its fault even if this process
/// is killed.
///
/// The [Timeline] records requests, health and alarms. [HtmlReport] writes it out with the
/// [Result].
@NullMarked
package dev.evenkeel.tools.gameday;

import org.jspecify.annotations.NullMarked;
