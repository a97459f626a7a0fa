/// DynamoDB's wire: one class per operation, from JSON body to validated request, to the router,
/// and back to JSON. The texts of errors and the order in which they apply are decided here and in
/// the packages below that throw [dev.evenkeel.model.ApiException].
///
/// Order of checks: target → authentication (in `http`, before a body gets here) → JSON → shape of
/// the members → meaning → the table exists → condition.
///
/// The shape is the service model's: `wire`, with the declarations at the head of each operation.
/// The meaning is code. Within it the order of an operation's `run` is AWS's, and mistakes within a
/// value count where `run` asks for its member. What this server does otherwise, or what is not
/// known of AWS, is listed in `docs/compatibility.md`.
///
/// ```
/// statement ─▶ item     stream ─▶ table ◀─ backup   scaling     the operations, one class each
///       └─────────┴────┬───┴────────┴─────────┴────────┘
///                  this package                   Operations · Operation · Reply · Failures
///                      ▼
///                    wire                         members, shapes, JSON, the wording of errors
/// ```
@NullMarked
package dev.evenkeel.api;

import org.jspecify.annotations.NullMarked;
