/// Moves, drains, repairs and rebalancing.
///
/// A long-running operation is a `Job`, listed in the system item `jobs` (`JobStore`). On the
/// system leader, `Rebalancer` advances the jobs (`JobExecutor`) and balances replicas and
/// leadership across nodes (`BalancePlanner`). It makes no changes itself. It sends requests to
/// group leaders, which ignore them if the group's configuration has changed since the decision.
@NullMarked
package dev.evenkeel.control.autoadmin.balance;

import org.jspecify.annotations.NullMarked;
