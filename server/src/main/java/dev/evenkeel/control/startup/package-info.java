/// Decides whether a process may run on its data directory, which may have been moved, cloned, put
/// back or replaced by a recovery.
///
/// [StartSequence] takes a start through three steps:
///
/// 1. [StartDecision] reads what the directory itself shows. Nothing is written before its verdict.
/// 2. The node meets its peers and the archive, which know what a copy cannot. [StaleCopyGuard],
///    [RecoveryFence] and [SelfFencing] stop it, and leave an [Obstacle] for the next start.
/// 3. Once its cluster has accepted it, the node records its [Place].
///
/// Only `evenkeel unblock` or `evenkeel recover` removes an obstacle. `control.epoch` handles a
/// copy of the whole cluster.
@NullMarked
package dev.evenkeel.control.startup;

import org.jspecify.annotations.NullMarked;
