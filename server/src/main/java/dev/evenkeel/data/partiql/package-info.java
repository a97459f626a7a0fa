/// Compiles statements in DynamoDB's PartiQL dialect into the same plans that the native operations
/// use. This package does not evaluate anything.
///
/// ```
/// text ──Lexer──▶ tokens ──StatementParser, TermParser──▶ Statement, Term
///                                                            │ Binding: Values, ConditionCompiler,
///                                            parameters ────▶│          UpdateCompiler
///                                                            ▼
/// key schema ──▶ ReadPlan (SELECT), Keyed (writes) ◀── BoundStatement
/// ```
///
/// - **Two trees.** [Statement] and [Term] form the syntax tree. They are compiled into the
///   conditions, updates and paths of [dev.evenkeel.data.expression], so there is only one
///   evaluator.
/// - **Errors** are client errors: [dev.evenkeel.data.model.ApiException] with AWS's messages.
///   Syntax errors say that the statement "wasn't well formed". Valid syntax that DynamoDB does not
///   support has specific messages, some with a `line:column:length` position.
/// - **Names.** As on AWS, an unquoted name must not be one of the [Keywords], which differ from
///   the reserved words of expressions. A name in double quotes can be anything.
/// - **Limits.** A statement can have 8,192 characters, 300 operators and functions, 100 levels of
///   brackets and 32 elements per path. Values can nest as deeply as in items.
///
/// All classes are immutable and start no threads, except that the parsers and [Tokens] are mutable
/// and belong to one request.
///
/// The API layer handles table lookup, capacity and request JSON.
///
/// Sources: [PartiQL for
/// DynamoDB](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/ql-reference.html),
/// [PartiQL specification](https://partiql.org/assets/PartiQL-Specification.pdf).
@NullMarked
package dev.evenkeel.data.partiql;

import org.jspecify.annotations.NullMarked;
