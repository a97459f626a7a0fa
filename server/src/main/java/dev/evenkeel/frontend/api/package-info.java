/// The DynamoDB API. Each operation is one class that turns a JSON body into a validated request,
/// sends it to the router and writes the JSON response. This package and its subpackages decide the
/// text and precedence of every [dev.evenkeel.data.model.ApiException] they throw.
///
/// Checks run in this order: target → authentication (done by the HTTP endpoint) → JSON syntax →
/// member shapes → authorization → semantics → table existence → condition.
///
/// Shapes follow the AWS service model and are declared at the top of each operation. Semantic
/// checks are code: each operation's `run` performs them in the same order as AWS, and an error
/// inside a value is reported when `run` reads that member. `docs/reference/compatibility.md` lists
/// the differences from AWS and the cases where AWS's behaviour is unknown.
///
/// ```
/// statement ─▶ item     stream ─▶ table ◀─ backup   scaling     the operations, one class each
///     └─────────┴────┬───┴────────┴─────────┴────────┘
///               this package                   Operations · Operation · Reply · Failures
///                    ▼
///                  wire                        members, shapes, JSON, error messages
/// ```
@NullMarked
package dev.evenkeel.frontend.api;

import org.jspecify.annotations.NullMarked;
