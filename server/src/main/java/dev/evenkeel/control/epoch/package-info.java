/// Keeps a cluster's history from going backwards. `spec/Epochs.tla` models the rules.
///
/// ```
/// DirectoryCheck  the files are new ──────────┐
/// WriterClaim     the archive has other runs ─┼▶ Epoch: stopped ─▶ Fork ─▶ EpochChanges
/// HistoryGate     a peer has other runs ──────┘          │       the operator's   disable, replace
///                                              EpochGate: no process serves   decision
/// ```
///
/// Every process passes the [EpochGate] before it wires any feature, and restarts if the cluster is
/// stopped later. A feature therefore never runs in a copy that has been detected, and needs no
/// rule for one.
///
/// Invariants:
///
/// - No process serves a request until the catalogue and the partitions have all of the epoch's
///   changes.
/// - Each change is idempotent, and is written only while the epoch is pending. Any process can
///   therefore continue after a crash, and a slow one undoes nothing that a client has done since.
/// - Evidence stops only the epoch in which it was found, and never a cluster of which another node
///   is known to be the original.
///
/// `control.startup` handles evidence about a single node.
@NullMarked
package dev.evenkeel.control.epoch;

import org.jspecify.annotations.NullMarked;
