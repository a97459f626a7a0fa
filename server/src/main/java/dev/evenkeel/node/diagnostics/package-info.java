/// Serves one process's parts of a support bundle.
///
/// - [Diagnostics] lists the parts. Add a new part there; the CLI needs no change.
/// - [GetDiagnostics] is the admin operation. It precedes the database's dispatcher, so a node that
///   has never had a quorum can serve it.
/// - [Redactor] removes secrets and item data from free text before it leaves the process.
///   [JvmState] and [FlightRecording] include only what they list.
@NullMarked
package dev.evenkeel.node.diagnostics;

import org.jspecify.annotations.NullMarked;
