/// Staged deployment with automatic rollback. The manual is `docs/operate/rollouts.md`.
///
/// A rollout runs outside the cluster, as an ordinary client, because it must be able to roll back
/// a release that has broken the cluster. For the same reason its state is in a local file.
///
/// - [RolloutPlan] lists the stages, and [Preflight] checks that the rollout can begin.
/// - [Rollout] restarts one process at a time. It saves its [Progress] before and after each step,
///   and every step can be repeated, so another process can resume it after a crash.
/// - [Bake] watches the cluster after each stage. It collects a [Sample] for each kind of request,
///   from its own [Probes] and from each process's [ProcessMetrics]. [RegressionRules] compares the
///   upgraded processes with the others.
///
/// All I/O goes through [Rollout.Machine] and the cluster client, so the rollout also runs in the
/// simulator.
@NullMarked
package dev.evenkeel.tools.rollout;

import org.jspecify.annotations.NullMarked;
