/// Fuzzes every API operation with random requests generated from the published service model, and
/// checks each response.
///
/// ```
/// seed or fuzzer bytes ─▶ Choices ─▶ Requests (model, Texts, Values) ─▶ Damage ─▶ body
///                                       ▲                                          │
///                                    Findings ◀── responses ── FuzzedDatabase ◀────┘
/// ```
///
/// [Requests] builds a request from the model's shapes and fills in plausible values: existing
/// tables ([TableKind]) and their keys, expressions with defined placeholders, and iterators and
/// tokens from earlier responses ([Findings]). [Damage] then applies zero or more mutations.
///
/// [FuzzedDatabase] is the oracle. A response must be JSON with only the members that the model
/// declares. An error must be declared for the operation or common to all operations, and must
/// never be an internal server error. No request may take too much time or memory, and ordinary
/// requests must keep working.
///
/// [RequestsTest] runs from seeds, for a few seconds in `make test` and for a configurable time in
/// `make fuzz`. [CoverageTest] uses Jazzer to search for inputs that reach new code.
@NullMarked
package dev.evenkeel.fuzz;

import org.jspecify.annotations.NullMarked;
