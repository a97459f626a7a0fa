/// Recovery from the loss of a quorum. It runs on each stopped survivor, and builds a new store
/// without changing the old files. `docs/decisions/recovery.md` has the reasons.
///
/// ```
/// each survivor's files ─▶ Reports ─┬▶ GroupSalvage ─▶ TableSalvage ─▶ Settlement ─▶ Recovery
///                       the archive ┘  best state of   catalogue and   transactions  plan, groups
///                                      each group      indexes                       and history
/// ```
///
/// Invariants:
///
/// - Every decision depends only on the reports and the archive, so all survivors reach the same
///   plan. The plan's ID covers these inputs, and becomes part of the cluster's ID.
/// - A group keeps every entry that a survivor or the archive can connect to a stored state. If a
///   quorum of its members survives, that includes every acknowledged write.
/// - The members of a new group have identical data. The system partition has one member, because
///   its changes include the current time.
/// - No node identity, log position, table ID or timeline of the old history is used again.
@NullMarked
package dev.evenkeel.control.recovery;

import org.jspecify.annotations.NullMarked;
