/// Runs unmodified DynamoDB client libraries in programs written as their users would write them,
/// and produces a table of which features work with the server.
///
/// ```
/// conformance/src/test/applications/NAME/program.* ─▶ ExternalProgram ─┐
/// SyncProgram, AsyncProgram, … (this package)  ────────────────────────┴▶ Report ─▶ Matrix
/// ```
///
/// Each program reports one result per [Feature] in a [Report]: the feature works, the client does
/// not offer it, or it raised an error. An error in which the server reports the feature as
/// unsupported is not a failure; the step will pass once the server implements it. Any other error
/// is a failure, as is a feature with no result.
///
/// Programs in other languages print one tab-separated line per feature: `ok FEATURE`, `none
/// FEATURE WHY` or `error FEATURE TEXT`.
///
/// [ClientsTest] runs the programs, and `make clients` prints the table. To add a client, add an
/// application directory or a class in this package, and a test in that class.
@NullMarked
package dev.evenkeel.conformance.clients;

import org.jspecify.annotations.NullMarked;
