/// Decides when Evenkeel may delete data automatically.
///
/// A deleter's evidence can be wrong for a while. A clock may be ahead, so all data expires by the
/// [TrustedTime]. An operator may have mistyped a retention, so a deleter of backups, archived
/// history or store files only names its [Candidate]s, and [DeferredDeletion] decides when they go.
///
/// ```
///              named              still named after the wait           deleted
///  (no mark) ─────────▶ WAITING ──────────────────────────────▶ DELETING ───────▶ (no mark)
///      ▲                 │ │  ▲                                    │
///      ├─────────────────┘ │  └────────────────────────────────────┘
///      │ no longer named   │ keep             failed
///      │                   ▼
///      └───────────────── KEPT
///            release
/// ```
///
/// Invariants:
///
/// - Data is deleted only if every sweep has named it for the whole wait, or if an operator has
///   confirmed a list that shows it.
/// - The wait is measured in running time, a counter in the [MarkStore]. It advances only by the
///   monotonic clock of a process that is sweeping. Downtime and the wall clock add nothing, and a
///   restart loses only the time since the last sweep.
/// - Once [DeferredDeletion#keep] has succeeded, no deletion of that data begins. A deletion that a
///   paused process has already begun needs a fencing token, which its deleter provides.
///
/// Not here: why data is no longer needed, and deletions that a client requests.
@NullMarked
package dev.evenkeel.platform.deletion;

import org.jspecify.annotations.NullMarked;
