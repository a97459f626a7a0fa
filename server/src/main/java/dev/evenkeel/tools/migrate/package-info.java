/// Moves a table between two DynamoDB-compatible endpoints while the source receives writes.
///
/// ```
///          ┌─ stream ─▶ StreamSpooler ─▶ Spool ─┐ after the copy
/// source ──┤                                    ├─▶ ItemWriter ─▶ target
///          └─ scan ───▶ ItemReader ─────────────┘
/// ```
///
/// [Migration] creates the target and runs a [Pipeline]. [Cutover] runs the same pipeline until the
/// stream is quiet, and then starts a [Verification].
///
/// ## Invariants
///
/// * The stream's positions are fixed before the scan begins, and the replay begins after the scan
///   has ended. The last write of each item is therefore its latest change.
/// * Replaying any suffix of an item's changes gives the same result, so a restart can go back to
///   the last saved [MigrationState]. That state never refers to spool data that is not durable.
/// * The target has a tag with the migration's ID until cutover. No other migration accepts that
///   table as its source or target.
/// * Only the verification proves that the tables are equal. Empty pages do not prove that a stream
///   is drained. A write whose outcome was unknown can also overwrite a later one, because items
///   have no version to check. Cutover waits for such writes before it verifies.
///
/// ## State directory
///
/// ```
/// id            the value of the target's tag
/// lock          see StateDirectory
/// state.json    see MigrationState
/// spool/OFFSET  frames of: length (4) ‖ CRC-32C (4) ‖ changes; see Change
/// ```
///
/// Methods block, and parallel work runs on virtual threads. Transient failures are retried
/// indefinitely. Any other failure stops the run with a [MigrationException].
@NullMarked
package dev.evenkeel.tools.migrate;

import org.jspecify.annotations.NullMarked;
